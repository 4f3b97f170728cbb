#include "conformance/verdicts/expected_steps.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <unordered_set>

#include "conformance/verdicts/suspects.hpp"
#include "conformance/verdicts/wrong_outcome.hpp"
#include "formats/json/scenario_json.hpp"
#include "oracle/decision_words.hpp"
#include "text/escape.hpp"

namespace ssbroute::conformance {
namespace {

// Prefers an outcome that no reading permits. Returns nullptr if all are permitted.
Outcome const* worst_outcome(Scenario const& scenario, Profile const& profile,
                             std::span<Outcome const> replied) {
    RoutingProcess process(scenario);
    auto const all =
        answer(process, profile, replied.size() > 1 ? OtherReadings::explored : OtherReadings::left_out);
    std::unordered_set<Outcome, OutcomeHash> const permitted(all.permitted.begin(), all.permitted.end());
    std::unordered_set<Outcome, OutcomeHash> contested;
    for (auto const& one : all.contested) contested.insert(one.outcome);
    Outcome const* worst = nullptr;
    for (auto const& outcome : replied) {
        if (permitted.contains(outcome)) continue;
        worst = &outcome;
        if (!contested.contains(outcome)) break;
    }
    return worst;
}

std::vector<std::string> routes_not_taken(PermittedPaths& paths, std::vector<Route const*> const& explained) {
    constexpr std::size_t max_routes = 3;
    std::vector<TableRoute> routes;
    for (auto const relevance : {Relevance::this_service, Relevance::any_service})
        for (auto const* table : paths.searched_tables())
            for (auto const* route : table->routes.as_given())
                if (routes.size() < max_routes &&
                    std::find(explained.begin(), explained.end(), route) == explained.end() &&
                    relevance_of(*route, paths.scenario().message().to_service_name) == relevance &&
                    paths.choosing(*route) == nullptr)
                    routes.push_back({table, route});

    std::vector<std::string> sentences;
    for (auto const one : routes) {
        auto const reason = paths.exclusion(one).reason;
        sentences.push_back(visible(fmt::format("Route {} is not taken: {} ({}).", route_label(paths, one),
                                                reason.because, id(reason.rule))));
    }
    return sentences;
}

}  // namespace

ExpectedSteps expected_steps(formats::OrderedJson const& scenario_json, PartialProfile const& declared,
                             std::span<Outcome const> replied) {
    auto const scenario = formats::read_scenario(formats::Json(scenario_json));
    if (!scenario) return {};
    PermittedPaths paths(*scenario, profile_of(declared.answers));
    WrongOutcome wrong;
    if (auto const* worst = worst_outcome(*scenario, paths.profile(), replied)) {
        wrong = explain_wrong_outcome(paths, *worst);
        if (replied.size() > 1 && !wrong.sentence.empty())
            wrong.sentence = fmt::format("One wrong outcome is {}. {}", by_members(*worst), wrong.sentence);
    }

    auto const path = paths.traced(wrong.way);
    auto const& trace = path.steps;
    auto const results = picture::in_words(paths.scenario(), trace);
    ExpectedSteps steps{visible(wrong.sentence), visible(by_members(path.outcome))};
    for (std::size_t i = 0; i < trace.size(); ++i) {
        bool const fails_to_locate = i + 1 < trace.size() && trace[i + 1].rule == Rule::locate_4;
        if (trace[i].passing == Passing::passed || fails_to_locate)
            steps.applied.push_back({id(trace[i].rule), visible(results[i])});
    }
    steps.not_taken = routes_not_taken(paths, wrong.routes);
    return steps;
}

}  // namespace ssbroute::conformance

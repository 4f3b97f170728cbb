#include "conformance/verdicts/expected_steps.hpp"

#include <fmt/format.h>

#include "formats/json/scenario_json.hpp"
#include "oracle/decision_words.hpp"
#include "oracle/follow.hpp"

namespace ssbroute::conformance {

ExpectedSteps expected_steps(formats::OrderedJson const& scenario_json, PartialProfile const& declared) {
    constexpr std::size_t max_routes = 3;
    auto const scenario = formats::read_scenario(formats::Json(scenario_json));
    if (!scenario) return {};
    RoutingProcess process(*scenario);
    auto const first = follow(process, {}, profile_of(declared.answers)).value();
    ExpectedSteps steps{by_members(first.outcome)};
    auto const& trace = first.explanation.trace;
    for (std::size_t i = 0; i < trace.size(); ++i) {
        bool const fails_to_locate = i + 1 < trace.size() && trace[i + 1].rule == Rule::locate_4;
        if (trace[i].passing == Passing::passed || fails_to_locate)
            steps.applied.push_back({id(trace[i].rule), picture::in_words(trace[i])});
    }
    for (auto const& route : first.explanation.why_not)
        if (steps.not_taken.size() < max_routes)
            steps.not_taken.push_back(
                fmt::format("Route {} is not taken: {} ({}).", route.route, route.because, id(route.rule)));
    return steps;
}

}  // namespace ssbroute::conformance

#include "conformance/results/likely_cause.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "conformance/deduplication/probe.hpp"
#include "conformance/derived/derived_id.hpp"
#include "conformance/mistakes/mistakes.hpp"
#include "conformance/results/json_members.hpp"
#include "formats/json/scenario_json.hpp"
#include "oracle/answer.hpp"

namespace ssbroute::conformance {
namespace {

using mistakes::Mistake;
using CaseList = std::vector<CaseReport const*>;

// A deduplication case fails by its counts, which no single scenario shows.
CaseList routing_failures(Report const& report) {
    CaseList failing;
    for (auto const& one : report.cases)
        if (fails_a_rule(report, one) && !deduplication::is_case(one.id)) failing.push_back(&one);
    return failing;
}

// Within the first rank, prefers Microsoft's examples, then the other golden cases. Contested outcomes would
// be a distraction.
CaseReport const& simplest(CaseList const& cases) {
    std::vector<std::tuple<Rank, bool, bool, bool, std::size_t>> keys;
    for (auto const* one : cases)
        keys.emplace_back(rank_of(*one), !is_example(*one), is_derived(one->id), !one->contested.empty(),
                          formats::to_line(one->question).size());
    return *cases[static_cast<std::size_t>(std::min_element(keys.begin(), keys.end()) - keys.begin())];
}

std::vector<Outcome> outcomes_in_reply(formats::OrderedJson const& reply) {
    std::vector<Outcome> outcomes;
    if (auto const outcome = outcome_in(object(reply, "outcome"))) outcomes.push_back(*outcome);
    for (auto const& value : list(reply, "permitted"))
        if (auto const outcome = outcome_in(value)) outcomes.push_back(*outcome);
    return outcomes;
}

// Whether a router with this mistake could give this reply.
bool explains(Mistake const& mistake, generation::ScenarioParts const& parts, PartialProfile const& followed,
              formats::OrderedJson const& reply) {
    std::set<std::string> actual;
    for (auto const& outcome : outcomes_in_reply(reply)) actual.insert(canonical(outcome));
    auto const scenario = mistake.distort(parts).value_or(parts).build();
    if (!scenario || actual.empty()) return false;

    RoutingProcess process(*scenario);
    auto all = answer(process, profile_of(followed.answers));
    auto const certain = all.permitted.size();
    for (auto& contested : all.contested)
        if ((answers_in(contested.readings) & followed.fixed) == 0)
            all.permitted.push_back(std::move(contested.outcome));
    std::set<std::string> possible;
    for (auto& outcome : all.permitted) {
        if (mistake.misreport != nullptr) mistake.misreport(outcome);
        possible.insert(canonical(outcome));
    }
    if (reply.contains("permitted") && all.permitted.size() == certain) return actual == possible;
    return std::includes(possible.begin(), possible.end(), actual.begin(), actual.end());
}

std::vector<Mistake const*> mistakes_explaining(CaseList const& cases, PartialProfile const& followed) {
    std::vector<Mistake const*> mistakes;
    for (auto const& mistake : mistakes::usual_mistakes()) mistakes.push_back(&mistake);
    for (auto const* one : cases) {
        auto const scenario = formats::read_scenario(formats::Json(one->question));
        if (!scenario || mistakes.empty()) return {};
        for (auto const& seen : one->seen)
            std::erase_if(mistakes, [&](Mistake const* mistake) {
                return !explains(*mistake, generation::ScenarioParts::of(*scenario), followed, seen.response);
            });
    }
    return mistakes;
}

std::size_t count_exercising(std::string_view rule, CaseList const& cases) {
    return static_cast<std::size_t>(std::count_if(cases.begin(), cases.end(), [&](CaseReport const* one) {
        return std::find(one->rules.begin(), one->rules.end(), rule) != one->rules.end();
    }));
}

// The judge of a history names the broken rule, so nothing has to be inferred.
std::vector<Cause> violated_rules(CaseList const& failing) {
    constexpr std::size_t max_causes = 3;
    std::vector<Cause> causes;
    std::map<std::string_view, Rank> ranks;
    for (auto const rule : rule_ids()) {
        auto cases = failing;
        std::erase_if(cases, [&](CaseReport const* one) { return one->violated_rule != rule; });
        if (cases.empty()) continue;
        auto const& example = simplest(cases);
        ranks[rule] = rank_of(example);
        causes.push_back(
            {rule, fmt::format("{} of {} failing cases break this rule.", cases.size(), failing.size()),
             example.id, cases.size(), cases.size()});
    }
    std::stable_sort(causes.begin(), causes.end(), [&](Cause const& a, Cause const& b) {
        return ranks[a.rule] != ranks[b.rule] ? ranks[a.rule] < ranks[b.rule] : a.failing > b.failing;
    });
    causes.resize(std::min(causes.size(), max_causes));
    return causes;
}

}  // namespace

std::vector<Cause> likely_causes(Report const& report, PartialProfile const& followed) {
    auto const failing = routing_failures(report);
    if (failing.empty()) return {};
    if (report.suite != Suite::decisions) return violated_rules(failing);
    // The failures go first, because they rule out most mistakes at once.
    auto answered = failing;
    for (auto const& one : report.cases)
        if (one.verdict <= Verdict::contested && is_required(report, one) && !deduplication::is_case(one.id))
            answered.push_back(&one);
    auto const mistakes = mistakes_explaining(answered, followed);
    auto const has_other_rule = [&](Mistake const* one) {
        return one->symptom->rule != mistakes.front()->symptom->rule;
    };
    if (mistakes.empty() || std::any_of(mistakes.begin(), mistakes.end(), has_other_rule)) return {};
    auto const& symptom = *mistakes.front()->symptom;
    auto const rule = id(symptom.rule);
    return {{rule,
             fmt::format("It answers as if {}. That explains every failure ({}) and every pass ({}).",
                         symptom.as_if, failing.size(), answered.size() - failing.size()),
             simplest(failing).id, count_exercising(rule, answered), count_exercising(rule, failing),
             symptom.as_if}};
}

std::optional<SmallestFailure> smallest_failure(Report const& report) {
    auto const failing = routing_failures(report);
    if (failing.empty()) return std::nullopt;
    auto const& smallest = simplest(failing);
    SmallestFailure failure{smallest.id, smallest.question, smallest.explanation};
    for (auto const& seen : smallest.seen)
        for (auto const& outcome : outcomes_in_reply(seen.response)) failure.replied.push_back(outcome);
    failure.is_only_inconsistent = smallest.is_only_inconsistent;
    if (failure.is_only_inconsistent) failure.replied.clear();  // no outcome is wrong in itself
    // The title of a derived case describes its transformations.
    if (is_derived(smallest.id)) failure.notes.push_back(smallest.title);
    return failure;
}

}  // namespace ssbroute::conformance

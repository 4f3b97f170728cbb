#include "conformance/results/relaxed_cases.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "conformance/verdicts/decision_verdict.hpp"
#include "conformance/verdicts/ratchet.hpp"
#include "formats/json/scenario_json.hpp"
#include "formats/json/timelines/history_json.hpp"
#include "formats/json/timelines/timeline_json.hpp"

namespace ssbroute::conformance {
namespace {

// Before edition 5, the judge rejected an acknowledgement after the lifetime, and some histories with an
// outage, a failover or a delayed retry. A reply does not show whether it was affected, so every timeline
// that allows these counts.
bool has_lifetime_or_network_change(CaseReport const& one) {
    auto const timeline = formats::read_timeline(formats::Json(one.question));
    if (!timeline) return false;
    auto const& conversations = timeline->conversations();
    auto const& events = timeline->events();
    return std::any_of(conversations.begin(), conversations.end(),
                       [](auto const& conversation) { return conversation.lifetime.has_value(); }) ||
           std::any_of(events.begin(), events.end(),
                       [](auto const& event) { return delivery::changes_network(event.kind); });
}

// The judge of this edition was the first to accept cumulative acknowledgements, and a refused target that
// continues.
constexpr std::size_t first_cumulative_edition = 6;

bool has_refusal_or_joint_acknowledgement(formats::OrderedJson const& history_json) {
    using enum delivery::ObservationKind;
    auto const history = formats::read_history(formats::Json(history_json));
    if (!history) return false;
    std::map<std::pair<std::string, UtcTime>, std::string> first_acknowledged;
    for (auto const& step : *history) {
        if (step.kind == refuse) return true;
        if (step.kind != pin && step.kind != acknowledge) continue;
        auto const first = first_acknowledged.try_emplace({step.instance, step.at}, step.message).first;
        if (first->second != step.message) return true;
    }
    return false;
}

// A reply at the level `deliveries` has no such steps, so the simulator's histories count too.
bool may_need_cumulative_edition(CaseReport const& one) {
    return std::any_of(one.permitted.begin(), one.permitted.end(), has_refusal_or_joint_acknowledgement) ||
           std::any_of(one.seen.begin(), one.seen.end(), [](AnswerSeen const& seen) {
               return seen.response.contains("history") &&
                      has_refusal_or_joint_acknowledgement(seen.response["history"]);
           });
}

}  // namespace

bool was_stricter(std::size_t edition, CaseReport const& one, Suite suite) {
    if (suite == Suite::timelines)
        return (edition < first_relaxed_edition && has_lifetime_or_network_change(one)) ||
               (edition < first_cumulative_edition && may_need_cumulative_edition(one));
    if (edition >= first_relaxed_edition) return false;
    auto const scenario = formats::read_scenario(formats::Json(one.question));
    return scenario && has_tolerated_drop(*scenario);
}

}  // namespace ssbroute::conformance

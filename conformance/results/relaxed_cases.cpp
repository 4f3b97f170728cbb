#include "conformance/results/relaxed_cases.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <variant>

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

// The judge of this edition was the first to accept a copy that is lost in flight, a shared query of
// mirroring partners, and several rounds of resends at the level `deliveries`.
constexpr std::size_t first_lossy_edition = 7;

bool has_outage(CaseReport const& one) {
    auto const timeline = formats::read_timeline(formats::Json(one.question));
    return timeline &&
           std::any_of(timeline->events().begin(), timeline->events().end(), [](auto const& event) {
               return std::holds_alternative<delivery::LinkReach>(event.kind) ||
                      std::holds_alternative<delivery::InstanceReach>(event.kind);
           });
}

bool has_failed_query_or_only_deliveries(AnswerSeen const& seen) {
    using Kind = delivery::ObservationKind;
    if (!seen.response.contains("history")) return false;
    auto const history = formats::read_history(formats::Json(seen.response["history"]));
    if (!history || history->empty()) return false;
    auto const is_failed_query = [](auto const& step) {
        return step.kind == Kind::denies || step.kind == Kind::no_answer;
    };
    return std::any_of(history->begin(), history->end(), is_failed_query) ||
           std::all_of(history->begin(), history->end(),
                       [](auto const& step) { return step.kind == Kind::deliver; });
}

bool may_need_lossy_edition(CaseReport const& one) {
    return has_outage(one) ||
           std::any_of(one.seen.begin(), one.seen.end(), has_failed_query_or_only_deliveries);
}

}  // namespace

bool was_stricter(std::size_t edition, CaseReport const& one, Suite suite) {
    if (suite == Suite::timelines)
        return (edition < first_relaxed_edition && has_lifetime_or_network_change(one)) ||
               (edition < first_cumulative_edition && may_need_cumulative_edition(one)) ||
               (edition < first_lossy_edition && may_need_lossy_edition(one));
    auto const scenario = formats::read_scenario(formats::Json(one.question));
    return scenario && was_stricter(edition, *scenario);
}

}  // namespace ssbroute::conformance

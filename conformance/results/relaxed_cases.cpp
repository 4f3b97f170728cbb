#include "conformance/results/relaxed_cases.hpp"

#include <algorithm>

#include "conformance/verdicts/decision_verdict.hpp"
#include "formats/json/scenario_json.hpp"
#include "formats/json/timelines/timeline_json.hpp"

namespace ssbroute::conformance {
namespace {

// The earlier judge rejected an acknowledgement after the lifetime, and some histories with an outage, a
// failover or a delayed retry. A reply does not show whether it was affected, so every timeline that allows
// these counts.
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

}  // namespace

bool was_relaxed(CaseReport const& one, Suite suite) {
    if (suite == Suite::timelines) return has_lifetime_or_network_change(one);
    auto const scenario = formats::read_scenario(formats::Json(one.question));
    return scenario && has_tolerated_drop(*scenario);
}

}  // namespace ssbroute::conformance

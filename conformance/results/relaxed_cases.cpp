#include "conformance/results/relaxed_cases.hpp"

#include <algorithm>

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

// A drop that is permitted under one reading and tolerated under the other no longer contradicts either.
bool has_tolerated_drop(CaseReport const& one) {
    auto const scenario = formats::read_scenario(formats::Json(one.question));
    if (!scenario) return false;
    Expectation const expectation(*scenario);
    Response const drop = OneOutcome{Drop{}};
    return !expectation.tolerance(drop, {}).empty() &&
           expectation.fit(drop).nearest(Fit::right, {}, 0).has_value();
}

}  // namespace

bool may_pass_by_relaxation(CaseReport const& one, Suite suite, Verdict listed) {
    if (!is_failure(listed) || listed > Verdict::error || one.verdict > Verdict::differs) return false;
    if (one.verdict == Verdict::differs) return one.convention.empty();
    if (listed != Verdict::violates) return false;
    return suite == Suite::timelines ? has_lifetime_or_network_change(one) : has_tolerated_drop(one);
}

}  // namespace ssbroute::conformance

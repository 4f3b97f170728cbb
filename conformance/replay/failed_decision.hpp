// Explains the routing decision behind the failure of a replay.
#pragma once

#include <string>

#include "delivery/timeline/observation.hpp"
#include "delivery/timeline/timeline.hpp"
#include "oracle/profile.hpp"

namespace ssbroute::conformance::replays {

/// The permitted outcomes and the broker's steps for the message of a wrong or missing step, the rules and
/// routes that decide them, and what came before. `steps` ends with the wrong step. Empty if the step is not
/// about a message, or the timeline has been reduced to other instances.
std::string failed_decision_text(delivery::Timeline const& timeline, delivery::History const& steps,
                                 delivery::Observation const& cited, Profile const& profile);

}  // namespace ssbroute::conformance::replays

// Random timelines for testing an implementation, and the steps by which a failing one is shrunk.
#pragma once

#include <vector>

#include "conformance/generation/drawing.hpp"
#include "delivery/timeline/timeline.hpp"

namespace ssbroute::generation {

/// Appends `length` seconds without events to the timeline.
Expected<delivery::Timeline> with_quiet_period(delivery::TimelineParts parts, delivery::Seconds length);

/// Extends a network from `draw_network` with retries, replies, lifetimes, more faults, and often a
/// forwarder. Most timelines end every outage before the quiet period.
delivery::Timeline draw_timeline(Dice& dice);

/// Variants of a drawn timeline with one part removed or simplified. Each keeps the quiet period.
std::vector<delivery::Timeline> simpler(delivery::Timeline const& timeline);

}  // namespace ssbroute::generation

// Random timelines for testing an implementation, and the steps by which a failing one is shrunk.
#pragma once

#include <optional>
#include <vector>

#include "conformance/generation/drawing.hpp"
#include "conformance/generation/timelines/row_script.hpp"
#include "delivery/timeline/timeline.hpp"

namespace ssbroute::generation {

/// Appends `length` seconds without events to the timeline.
Expected<delivery::Timeline> with_quiet_period(delivery::TimelineParts parts, delivery::Seconds length);

struct PacedRow {
    rows::Row row;
    rows::Pace pace = {};
};

/// A random row with random timers and pauses, half of the time. Small rows are for quick tests, and half as
/// frequent.
std::optional<PacedRow> draw_paced_row(Dice& dice, rows::Size size);

/// Extends a network from `draw_network` with retries, replies and lifetimes. Most timelines end every outage
/// before the quiet period.
delivery::Timeline draw_free_timeline(Dice& dice);

/// The timeline of a small row, or a free one.
delivery::Timeline draw_timeline(Dice& dice);

/// Variants of a drawn timeline with parts removed or simplified, the largest changes first. Each keeps the
/// quiet period.
std::vector<delivery::Timeline> simpler(delivery::Timeline const& timeline);

}  // namespace ssbroute::generation

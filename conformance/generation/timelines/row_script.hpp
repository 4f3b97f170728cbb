// The script that turns a row into a timeline.
#pragma once

#include <map>

#include "conformance/generation/timelines/rows.hpp"
#include "delivery/timeline/timeline.hpp"

namespace ssbroute::generation::rows {

/// Adapts the script's times. The defaults suit the default parameters.
struct Pace {
    /// The longest of the broker's waits. The script waits for each retry that is due.
    delivery::Seconds longest_wait = 64;
    delivery::Parameters parameters = {};
    /// The length of a pause before each of these seconds of the script.
    std::map<delivery::Seconds, delivery::Seconds> pauses = {};
};

/// The second of the script at which the first fault occurs. The row's state holds by then.
inline constexpr delivery::Seconds first_fault_at = 100;

/// The row must be valid. Its own conversation comes first, and is named `c`.
delivery::Timeline timeline_of(Row const& row, Pace const& pace = {});

}  // namespace ssbroute::generation::rows

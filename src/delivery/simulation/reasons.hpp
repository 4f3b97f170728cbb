// Explains in words why an attempt to route or send a copy failed.
#pragma once

#include <string>
#include <vector>

#include "delivery/simulation/moment.hpp"
#include "oracle/trace.hpp"

namespace ssbroute::delivery {

/// The rule that delayed or dropped the copy, and its cause. Empty for other outcomes or an empty trace.
std::string routing_reason(Instance const& instance, Decided const& decided,
                           std::vector<TraceStep> const& trace);

/// Empty if `from` can reach the address.
std::string unreachable_reason(Moment const& now, InstanceNumber from, Address const& address);

}  // namespace ssbroute::delivery

// Merges the logs of several instances into one history, before it is judged.
#pragma once

#include <cstddef>
#include <vector>

#include "delivery/judge/chronology.hpp"
#include "delivery/timeline/observation.hpp"

namespace ssbroute::delivery::judge {

/// The positions of all steps, in an order in which each follows its cause, as far as the logs allow. The
/// steps of one instance keep their order.
std::vector<std::size_t> causal_order(Chronology const& time, History const& logs);

/// Whether `departure` may have brought the copy for `step` from another instance.
bool may_cause(Chronology const& time, Observation const& departure, Observation const& step);

}  // namespace ssbroute::delivery::judge

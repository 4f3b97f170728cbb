// Validates a history that reports deliveries only.
#pragma once

#include <memory>
#include <vector>

#include "delivery/judge/validator.hpp"
#include "delivery/rules/reading_over_time.hpp"
#include "delivery/timeline/timeline.hpp"

namespace ssbroute::delivery::judge {

/// The `known` deliveries, sorted by message, are recorded without being checked.
std::unique_ptr<Validator> delivery_validator(Timeline const& timeline, ProfileOverTime const& profile,
                                              Timing timing, std::vector<Delivery> const& known = {});

}  // namespace ssbroute::delivery::judge

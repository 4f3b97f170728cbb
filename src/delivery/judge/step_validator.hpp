// Validates a history that reports every step.
#pragma once

#include <memory>

#include "delivery/judge/validator.hpp"
#include "delivery/rules/reading_over_time.hpp"
#include "delivery/timeline/timeline.hpp"

namespace ssbroute::delivery::judge {

std::unique_ptr<Validator> step_validator(Timeline const& timeline, ProfileOverTime const& profile,
                                          Timing timing);

}  // namespace ssbroute::delivery::judge

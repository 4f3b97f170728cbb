// Validates a history that reports every step. Its deliveries must satisfy the other validator too.
#pragma once

#include <memory>

#include "delivery/judge/check.hpp"
#include "delivery/judge/validator.hpp"

namespace ssbroute::delivery::judge {

std::unique_ptr<Validator> step_validator(std::shared_ptr<Context> const& context, Checks checks);

}  // namespace ssbroute::delivery::judge

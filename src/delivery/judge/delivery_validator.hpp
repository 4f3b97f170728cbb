// Validates the deliveries of a history.
#pragma once

#include <memory>

#include "delivery/judge/validator.hpp"

namespace ssbroute::delivery::judge {

/// At the level `steps`, the other steps are not judged, but they can postpone a deadline.
std::unique_ptr<Validator> delivery_validator(std::shared_ptr<Context> context, Level level);

}  // namespace ssbroute::delivery::judge

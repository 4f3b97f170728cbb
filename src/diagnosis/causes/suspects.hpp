// What may keep a message from arriving. Internal to review.
#pragma once

#include <vector>

#include "diagnosis/causes/cause.hpp"
#include "diagnosis/walk/failure.hpp"

namespace ssbroute::diagnosis {

/// The likeliest first, and at least one; whether their changes help has to be tried.
std::vector<Cause> suspects(Scenario const& scenario, Known const& known, Failure const& failure);

}  // namespace ssbroute::diagnosis

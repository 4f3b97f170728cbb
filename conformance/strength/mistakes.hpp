// Mistakes that a router can make. Each is modeled as a correct router that is given a distorted scenario.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "conformance/generation/scenario_parts.hpp"

namespace ssbroute::mutation {

struct Mistake {
    std::string name;
    /// Returns nullopt if the mistake does not affect this scenario.
    std::function<std::optional<generation::ScenarioParts>(generation::ScenarioParts const&)> distort;
};

/// The mistakes about the instance and the message, and each mistake about routes for each subset of routes.
std::vector<Mistake> all_mistakes();

}  // namespace ssbroute::mutation

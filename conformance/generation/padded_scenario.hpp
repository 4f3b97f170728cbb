// The random scenarios for testing other implementations: with realistic values, and sometimes long lists.
#pragma once

#include <cstdint>
#include <vector>

#include "conformance/generation/conventions_mode.hpp"
#include "conformance/generation/padding.hpp"
#include "conformance/generation/scenario_parts.hpp"

namespace ssbroute::generation {

struct PaddedScenario {
    ScenarioParts unpadded = {};
    /// Kept apart, so that it shrinks by bisection.
    Padding padding = {};

    /// Draws optional scenarios only if the conventions are required.
    static PaddedScenario draw(std::uint64_t seed, Conventions conventions);
    [[nodiscard]] ScenarioParts parts() const;
    /// A required scenario stays required.
    [[nodiscard]] std::vector<PaddedScenario> simpler() const;
};

}  // namespace ssbroute::generation

// Holds the answers of an implementation to large scenarios against its own answers to smaller ones.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "conformance/fuzz/laws.hpp"
#include "conformance/runner/implementation.hpp"

namespace ssbroute::conformance {

struct BrokenLaw {
    Law law;
    /// As few routes and databases as still break it.
    generation::ScenarioParts scenario;
};

/// Tries every law on so many scenarios. An Error if a question has no whole set for an answer.
Expected<std::vector<BrokenLaw>> check_laws(Implementation& implementation, std::size_t scenarios);

}  // namespace ssbroute::conformance

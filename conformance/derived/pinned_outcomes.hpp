// The contested outcomes that each golden decision had when it was released, from
// golden/editions/contested.txt.
#pragma once

#include <string>
#include <vector>

#include "formats/json/golden_json.hpp"

namespace ssbroute::embedded {

std::string released_contested_outcomes();

}  // namespace ssbroute::embedded

namespace ssbroute::conformance::derivation {

/// Only the types and readings are meaningful. An unreleased case gets its current contested outcomes.
std::vector<formats::ContestedOutcomeRead> pinned_contested_outcomes(formats::GoldenCase const& golden);

}  // namespace ssbroute::conformance::derivation

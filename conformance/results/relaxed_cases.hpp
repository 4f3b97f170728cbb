// Editions 5 to 7 accept replies that earlier editions rejected. An older list of known failures can still
// list them.
#pragma once

#include <cstddef>

#include "conformance/results/report.hpp"

namespace ssbroute::conformance {

/// Whether that edition could give `violates` to a reply that now passes without being tolerated.
bool was_stricter(std::size_t edition, CaseReport const& one, Suite suite);

}  // namespace ssbroute::conformance

// Edition 5 accepts replies that earlier editions rejected. An older list of known failures can still list
// them.
#pragma once

#include "conformance/results/report.hpp"

namespace ssbroute::conformance {

/// Whether an earlier edition could give `violates` to a reply that now passes without being tolerated.
bool was_relaxed(CaseReport const& one, Suite suite);

}  // namespace ssbroute::conformance

// Edition 5 accepts replies that earlier editions rejected. An older list of known failures can still list
// them.
#pragma once

#include <cstddef>

#include "conformance/results/report.hpp"

namespace ssbroute::conformance {

inline constexpr std::size_t first_relaxed_edition = 5;

/// Whether the case passes now, although an earlier edition may have given the same replies the verdict
/// `listed`.
bool may_pass_by_relaxation(CaseReport const& one, Suite suite, Verdict listed);

}  // namespace ssbroute::conformance

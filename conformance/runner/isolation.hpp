// Finds out whether an optional case caused a crash, a timeout or a protocol mistake.
#pragma once

#include <string>
#include <string_view>

#include "conformance/runner/runner.hpp"

namespace ssbroute::conformance {

/// The verdict for a fault on `question`. A case that `convention` makes optional is excused only if the
/// fault recurs in new processes that get only this question. Otherwise an earlier request caused it, and
/// `judgement` stands. The process that had the fault must have ended.
Judgement excused_if_it_recurs(Judgement judgement, Fault const& fault, std::string const& question,
                               std::string_view convention, RunOptions const& options, Stop const& stop);

}  // namespace ssbroute::conformance

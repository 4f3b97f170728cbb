// A user's own cases can all be optional by accident, for example through a time with microseconds.
#pragma once

#include "conformance/results/report.hpp"

namespace ssbroute::conformance {

/// Adds a note that counts the wrong answers to optional cases, and says why the first is optional. If
/// `needs_right_answer` and there was no other answer, it also fails the run.
void report_excused_answers(Report& report, bool needs_right_answer);

}  // namespace ssbroute::conformance

// The progress of a conformance run, shown on standard error if that is a terminal.
#pragma once

#include "conformance/runner/runner.hpp"

namespace ssbroute::cli {

void show_progress(conformance::Progress const& progress);
void clear_progress();

}  // namespace ssbroute::cli

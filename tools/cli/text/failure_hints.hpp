// The hints of `check-history` for the timeline that a failing run explains first.
#pragma once

#include <string>

#include "conformance/results/report.hpp"

namespace ssbroute::cli {

/// Empty if there are none.
std::string failure_hints(conformance::Report const& report, conformance::Summary const& summary);

}  // namespace ssbroute::cli

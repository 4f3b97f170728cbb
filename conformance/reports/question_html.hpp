// Renders a case's request as HTML tables.
#pragma once

#include <string>

#include "conformance/results/report.hpp"

namespace ssbroute::conformance {

/// The scenario or timeline of a case, or the text of an invalid scenario.
std::string question_html(CaseReport const& one, Suite suite);

}  // namespace ssbroute::conformance

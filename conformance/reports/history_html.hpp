// Expected and actual histories in the HTML report.
#pragma once

#include <string>

#include "conformance/results/report.hpp"

namespace ssbroute::conformance {

/// The answers to a timeline case, with a sequence diagram if it failed, and the histories that it lists.
std::string timeline_answers_html(CaseReport const& one);

}  // namespace ssbroute::conformance

// Expected and actual outcomes in the HTML report.
#pragma once

#include <string>

#include "conformance/results/report.hpp"

namespace ssbroute::conformance {

/// The permitted, contested and actual outcomes of a case.
std::string decision_answers_html(CaseReport const& one);
/// The steps to each permitted outcome and the routes not taken, as `ssbroute decide --explain` words them.
std::string decision_steps_html(CaseReport const& one);

}  // namespace ssbroute::conformance

// Compares the reports of several implementations.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "conformance/results/report.hpp"

namespace ssbroute::conformance {

/// A case and each implementation's result; nullptr if the case was not run.
struct ComparedCase {
    std::string id;
    std::vector<CaseReport const*> reports;
};

/// The cases on which the implementations differ or one does not conform, in corpus order. The reports must
/// be of the same corpus and outlive the result.
std::vector<ComparedCase> differing_cases(std::span<Report const> reports);

/// A short summary of the implementation's answer.
std::string answer_text(CaseReport const& one);

/// A line for each differing case, with a column for each implementation.
std::string comparison_text(std::span<Report const> reports);
/// The same as an HTML page, with each case's request.
std::string comparison_html(std::span<Report const> reports);

}  // namespace ssbroute::conformance

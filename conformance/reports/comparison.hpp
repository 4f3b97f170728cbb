// Several implementations side by side.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "conformance/reports/report.hpp"

namespace ssbroute::conformance {

/// A case, with what each implementation made of it; nullptr where it was not asked.
struct ComparedCase {
    std::string id;
    std::vector<CaseReport const*> reports;
};

/// The cases that some implementation does not conform to, or to which two answer differently, in the order
/// of the corpus. The reports are of one corpus, and must outlive the result.
std::vector<ComparedCase> differing_cases(std::span<Report const> reports);

/// What an implementation answered, in a few words.
std::string answer_text(CaseReport const& one);

/// A line for each differing case, with a column for each implementation.
std::string comparison_text(std::span<Report const> reports);
/// The same as a page; each case with what was asked.
std::string comparison_html(std::span<Report const> reports);

}  // namespace ssbroute::conformance

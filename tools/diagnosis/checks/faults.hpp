// Merges the findings of `lint` so that each fault is reported once.
#pragma once

#include <string>
#include <vector>

#include "diagnosis/diagnostic.hpp"

namespace ssbroute::diagnosis {

/// A problem that was found by following a message.
struct PathFinding {
    Diagnostic diagnostic;
    Fault fault;
    /// The note that replaces it in another finding about the same fault. Empty for its id and message.
    std::string summary = {};
    /// It only adds a note to an earlier finding about the same fault, if there is one.
    bool is_detail = false;
};

/// The faults that the finding of a table check reports, one for each of its routes.
std::vector<Fault> faults_of_table_finding(Diagnostic const& finding);

/// Gives the finding the other's fix, unless its own has a better grade.
void offer_fix(Diagnostic& finding, Diagnostic const& other);

/// Gives the finding the other's `kept_notes`.
void keep_notes(Diagnostic& finding, Diagnostic const& other);

/// Returns one finding for each fault. It has the others as notes, and the highest severity among them.
std::vector<Diagnostic> merge_by_fault(std::vector<Diagnostic> table_findings,
                                       std::vector<PathFinding> path_findings);

}  // namespace ssbroute::diagnosis

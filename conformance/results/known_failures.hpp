// Failures that are known, so that a run tells only of changes.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "conformance/results/report.hpp"
#include "conformance/verdicts/verdict.hpp"
#include "model/error.hpp"

namespace ssbroute::conformance {

/// A line of the file: `VERDICT CASE`, or `unsupported PATTERN`; `#` begins a comment.
struct KnownFailure {
    std::size_t line;
    Verdict verdict;
    /// An id; of `unsupported` a glob for ids.
    std::string cases;
    /// The suite of the last `complete` line above it. Only that suite can tell that the case no longer
    /// exists.
    std::optional<Suite> section = std::nullopt;
};

struct KnownFailures {
    std::string file;
    std::vector<KnownFailure> failures;
    /// The suites that have a line `complete SUITE`, with its number: all their unsupported cases are listed.
    std::map<Suite, std::size_t> complete = {};
    std::vector<std::string> lines = {};
    /// From `complete SUITE edition N`. Any other suite's entries were written for edition 1.
    std::map<Suite, std::size_t> editions = {};
};

/// Every id of the corpus and of the other suites, whether it is run or not.
using CaseIds = std::set<std::string, std::less<>>;

/// The edition of the built-in cases that added a case; 1 for a user's own cases.
using EditionOf = std::function<std::size_t(std::string const& case_id)>;

/// An Error's place is the file and the line.
Expected<KnownFailures> parse_known_failures(std::string const& path, std::string const& text);
Expected<KnownFailures> read_known_failures(std::string const& path);

/// Marks the report's known failures, and adds to it each line of the file that is to change: a listed case
/// that now conforms, fails differently or does not exist, and a failure that is not listed. A list with an
/// `unsupported` line holds for all unsupported cases. Of listed cases that exist but were not run or are
/// not required, nothing is said.
///
/// A line for a golden case also covers the cases derived from it that have the same verdict. A case of a
/// later edition than the list may be unsupported without being listed. A listed case that may pass only
/// because a later edition accepts more replies gets a note.
void apply(KnownFailures const& known, CaseIds const& existing, EditionOf const& edition, Report& report);

/// The text of the file with the lines that the report asks for: comments and lines that still hold stay.
std::string updated(KnownFailures const& known, CaseIds const& existing, EditionOf const& edition,
                    Report const& report);

}  // namespace ssbroute::conformance

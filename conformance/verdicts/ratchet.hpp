// Compares a run with a list of known failures, so that only a change fails it.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "conformance/verdicts/known_list.hpp"
#include "conformance/verdicts/run_status.hpp"

namespace ssbroute::conformance {

/// From this edition on, a section lists tolerated replies.
inline constexpr std::size_t first_edition_listing_tolerated = 6;
/// From this edition on, a `violates` line does not excuse wrong deliveries.
inline constexpr std::size_t first_edition_listing_deliveries = 10;

/// The edition of the built-in cases that added a case; 1 for a user's own cases.
using EditionOf = std::function<std::size_t(std::string const& case_id)>;

struct ListComparison {
    /// For each case of the run, whether the list excuses it.
    std::vector<Known> known = {};
    /// The lines to change. Each fails the run.
    std::vector<std::string> changes = {};
    /// These do not fail the run.
    std::vector<std::string> notes = {};
    /// The list's answers to readings that the run does not contradict.
    PartialProfile recorded_answers = {};
};

/// A line must change if its case passes, gets another verdict or does not exist, and a line must be added
/// for an unlisted failure or tolerated reply. So must a line for a reading if the run shows the other
/// answer. Listed cases that were not asked or are not required are ignored.
///
/// A line for a golden case also covers the cases derived from it that have the same verdict. A case of a
/// later edition than the suite's section may be unsupported or tolerated without being listed.
ListComparison compare_with_list(RunStatus const& run, KnownFailures const& known,
                                 NamesMissingCase const& is_missing, EditionOf const& edition);

using FailsList = std::function<bool(CaseStatus const&)>;

/// Tests one answer during a run. An answer that is better than its line does not fail the list yet, because
/// the case is repeated. `run` gives the options. It and `known` must outlive the result.
FailsList fails_list(RunStatus const& run, KnownFailures const& known, EditionOf const& edition);

/// The text of the list for this run and the current edition. Comments, line endings and lines that still
/// hold are kept.
std::string updated_list(RunStatus const& run, KnownFailures const& known,
                         NamesMissingCase const& is_missing);

}  // namespace ssbroute::conformance

// Compares the answers to readings that a run shows with those that its list of known failures records.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "conformance/verdicts/known_list.hpp"
#include "conformance/verdicts/profile.hpp"
#include "conformance/verdicts/run_status.hpp"

namespace ssbroute::conformance {

/// A line that fails the run, because the run shows the other answer.
struct ContradictedAnswer {
    RecordedAnswer recorded;
    /// The line for the other answer. Empty if the list already has one.
    std::string replacement;
    /// False if the run skipped the line's case, which may still show the recorded answer. An update then
    /// keeps both lines, so that filters and shards that disagree each pass.
    bool is_refuted = true;
};

struct AnswerComparison {
    std::vector<ContradictedAnswer> contradicted = {};
    /// The answers of the suite's other lines.
    std::vector<PartialProfile> standing = {};
    /// The lines for the readings that the run shows and the list does not mention.
    std::vector<std::string> unrecorded = {};
    /// Those of them that fail the run, because the list implies the preferred answer.
    std::vector<std::string> required = {};
    /// The readings whose preferred answers the list implies, and the run does not contradict.
    Answers implied = 0;

    /// Whether a reply to the case rules out a standing answer.
    [[nodiscard]] bool conflicts_with(CaseStatus const& one) const;
    /// The standing and implied answers, except to readings that have a line for each answer.
    [[nodiscard]] PartialProfile unambiguous() const;
};

/// Infers the answers to the open readings. A reply that either of two readings permits shows one of them if
/// `declared` excludes the other.
ReadingProfile open_answers(std::vector<EvidenceOfCase> evidence, PartialProfile const& declared);

/// Ignores the readings that the run declares. The answers are inferred from the required cases that neither
/// fail nor are listed as failing, because a bug can show either answer.
AnswerComparison compare_answers(RunStatus const& run, KnownFailures const& known,
                                 std::function<bool(CaseStatus const&)> const& is_listed_as_failing,
                                 NamesMissingCase const& is_missing);

}  // namespace ssbroute::conformance

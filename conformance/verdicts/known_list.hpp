// The file format of a list of known failures.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/verdicts/readings.hpp"
#include "conformance/verdicts/suite.hpp"
#include "conformance/verdicts/verdict.hpp"
#include "io/files.hpp"
#include "model/error.hpp"

namespace ssbroute::conformance {

using CaseIds = std::set<std::string, std::less<>>;

/// The first word of a case's line: a verdict, or `misdelivers` for `violates` with wrong deliveries.
struct ListedVerdict {
    Verdict verdict = Verdict::conforms;
    bool fails_deliveries = false;

    [[nodiscard]] std::string_view word() const { return fails_deliveries ? "misdelivers" : id(verdict); }

    friend bool operator==(ListedVerdict, ListedVerdict) = default;
    friend bool operator<(ListedVerdict a, ListedVerdict b) {
        return std::pair(a.verdict, a.fails_deliveries) < std::pair(b.verdict, b.fails_deliveries);
    }
};

/// A line of the file: `VERDICT CASE`, or `unsupported PATTERN`; `#` begins a comment.
struct KnownFailure {
    std::size_t line;
    Verdict verdict;
    /// An id; of `unsupported` a glob for ids.
    std::string cases;
    /// The suite of the last `complete` line above it. A pattern applies only to that suite, and only that
    /// suite can tell that a case no longer exists.
    std::optional<Suite> section = std::nullopt;
    bool fails_deliveries = false;

    [[nodiscard]] ListedVerdict listed() const { return {verdict, fails_deliveries}; }
    [[nodiscard]] bool has_wildcards() const;
    [[nodiscard]] bool names_any(CaseIds const& ids) const;
    /// Whether the line names none of these cases, although one has the same text before the first `/`. Other
    /// lines are for cases that the run does not know.
    [[nodiscard]] bool is_missing_from(CaseIds const& ids) const;
};

/// Whether a line names a case that no longer exists in any suite.
using NamesMissingCase = std::function<bool(KnownFailure const&)>;

/// A line `reading ID=ANSWER [CASE]`.
struct RecordedAnswer {
    std::size_t line = 0;
    /// Fixes one reading.
    PartialProfile answer;
    /// The case that showed the answer, if the line names it.
    std::string shown_by;
    std::optional<Suite> section = std::nullopt;
};

/// The verdict of each line, by its id or pattern.
using ListedVerdicts = std::map<std::string, ListedVerdict, std::less<>>;

struct KnownFailures {
    std::string file;
    std::vector<KnownFailure> failures;
    /// The suites that have a line `complete SUITE`, with its number: all their unsupported cases are listed.
    std::map<Suite, std::size_t> complete = {};
    std::vector<std::string> lines = {};
    /// From `complete SUITE edition N`. Any other suite's entries were written for edition 1.
    std::map<Suite, std::size_t> editions = {};
    std::vector<RecordedAnswer> answers = {};

    [[nodiscard]] std::size_t edition(Suite suite) const;
    [[nodiscard]] ListedVerdicts listed_verdicts() const;
};

/// The line that begins a section: `complete SUITE edition N`.
std::string section_header(Suite suite, std::size_t edition);

std::string reading_line(PartialProfile const& answer, std::string const& shown_by);

/// An Error's place is the file and the line.
Expected<KnownFailures> parse_known_failures(std::string const& path, std::string const& text);
/// A file that will be rewritten must refuse invalid bytes, which would be lost.
Expected<KnownFailures> read_known_failures(
    std::string const& path, formats::InvalidBytes invalid_bytes = formats::InvalidBytes::replaced);

}  // namespace ssbroute::conformance

// The file format of a list of known failures.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "conformance/verdicts/suite.hpp"
#include "conformance/verdicts/verdict.hpp"
#include "io/files.hpp"
#include "model/error.hpp"

namespace ssbroute::conformance {

using CaseIds = std::set<std::string, std::less<>>;

/// A line of the file: `VERDICT CASE`, or `unsupported PATTERN`; `#` begins a comment.
struct KnownFailure {
    std::size_t line;
    Verdict verdict;
    /// An id; of `unsupported` a glob for ids.
    std::string cases;
    /// The suite of the last `complete` line above it. Only that suite can tell that the case no longer
    /// exists.
    std::optional<Suite> section = std::nullopt;

    [[nodiscard]] bool has_wildcards() const;
    [[nodiscard]] bool names_any(CaseIds const& ids) const;
};

/// The verdict of each line, by its id or pattern.
using ListedVerdicts = std::map<std::string, Verdict, std::less<>>;

struct KnownFailures {
    std::string file;
    std::vector<KnownFailure> failures;
    /// The suites that have a line `complete SUITE`, with its number: all their unsupported cases are listed.
    std::map<Suite, std::size_t> complete = {};
    std::vector<std::string> lines = {};
    /// From `complete SUITE edition N`. Any other suite's entries were written for edition 1.
    std::map<Suite, std::size_t> editions = {};

    [[nodiscard]] std::size_t edition(Suite suite) const;
    [[nodiscard]] ListedVerdicts listed_verdicts() const;
};

/// The line that begins a section: `complete SUITE edition N`.
std::string section_header(Suite suite, std::size_t edition);

/// An Error's place is the file and the line.
Expected<KnownFailures> parse_known_failures(std::string const& path, std::string const& text);
/// A file that will be rewritten must refuse invalid bytes, which would be lost.
Expected<KnownFailures> read_known_failures(
    std::string const& path, formats::InvalidBytes invalid_bytes = formats::InvalidBytes::replaced);

}  // namespace ssbroute::conformance

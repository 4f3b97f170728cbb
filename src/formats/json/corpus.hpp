// The golden corpus: the cases of several groups.
#pragma once

#include <cstddef>
#include <vector>

#include "formats/json/golden_json.hpp"
#include "formats/json/timelines/golden_timeline_json.hpp"
#include "io/source.hpp"
#include "model/error.hpp"

namespace ssbroute::formats {

/// The decisions in `sources`, in order. A source is a golden group or the output of `ssbroute cases`.
/// Timelines are skipped. An Error is located as `file:pointer`.
Expected<std::vector<GoldenCase>> decisions_of(std::vector<Source> const& sources);
/// The same for timelines.
Expected<std::vector<GoldenTimeline>> timeline_cases_of(std::vector<Source> const& sources);

/// Whether a source is a sequence of cases: one per line, as `ssbroute cases` prints them, or indented.
bool has_case_lines(Source const& source);

// NOLINTNEXTLINE(bugprone-exception-escape): the default constructor of a JSON value does not throw.
struct CaseLine {
    std::size_t number = 0;
    Json value;
};

/// Parses the cases of such a source. Each has the number of its first line.
Expected<std::vector<CaseLine>> case_lines(Source const& source);

}  // namespace ssbroute::formats

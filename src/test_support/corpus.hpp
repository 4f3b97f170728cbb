// Reads golden cases from files and directories.
#pragma once

#include <string>
#include <vector>

#include "formats/json/corpus.hpp"
#include "formats/json/timelines/golden_timeline_json.hpp"
#include "io/files.hpp"

namespace ssbroute::test {

inline Expected<std::vector<formats::GoldenCase>> read_corpus(std::vector<std::string> const& paths) {
    return formats::read_sources(paths).and_then(formats::decisions_of);
}

inline Expected<std::vector<formats::GoldenTimeline>> read_timelines(std::vector<std::string> const& paths) {
    return formats::read_sources(paths).and_then(formats::timelines_of);
}

}  // namespace ssbroute::test

// Input for the commands that are easily mistaken for check-decisions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "io/source.hpp"
#include "model/error.hpp"

namespace ssbroute::cli {

inline constexpr std::string_view decision_log_hint =
    "this command does not judge the outcomes in a decision log; use `ssbroute check-decisions`";

/// Like formats::read_sources, but prints the hint for each decision log, even one that is too large to read.
Expected<std::vector<formats::Source>> read_case_sources(std::vector<std::string> const& paths);

}  // namespace ssbroute::cli

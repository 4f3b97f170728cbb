// Invalid scenarios (spec/routing.md, "Input of a decision").
#pragma once

#include <string>
#include <vector>

#include "formats/json/json_text.hpp"
#include "model/error.hpp"

namespace ssbroute::conformance {

struct ErrorCase {
    std::string id;
    /// What is wrong, as a sentence.
    std::string title;
    /// The JSON as it is sent, on one line. It may repeat a member.
    std::string scenario;
    /// A valid input. It catches an implementation that rejects too much.
    bool is_control = false;
    /// The convention that makes the case optional, if any.
    std::string convention = {};
};

/// Reads `{"cases": [{"id": "errors/no-msdb", "title": ..., "scenario": "{...}"}, ...]}`.
Expected<std::vector<ErrorCase>> read_error_cases(formats::Json const& value);

}  // namespace ssbroute::conformance

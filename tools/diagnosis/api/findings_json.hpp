// Findings as JSON (spec/schema/findings.schema.json) and as SARIF 2.1.0.
#pragma once

#include <vector>

#include "diagnosis/checks/lint.hpp"
#include "diagnosis/import/catalog/reported.hpp"
#include "formats/json/json_text.hpp"

namespace ssbroute::api {

/// The SARIF rule for errors and warnings about the input. It follows the rules of the diagnostics.
inline constexpr auto input_rule = "invalid-input";

/// `findings`, the remarks on the input in `reported`, and what could not be checked in `assumptions`.
formats::OrderedJson write_findings(diagnosis::LintReport const& report,
                                    std::vector<formats::Reported> const& reported, UtcTime now);

/// A finding without a location is placed on the first line of `default_file`, because code scanning
/// services require a file and a line.
formats::OrderedJson write_sarif(diagnosis::LintReport const& report,
                                 std::vector<formats::Reported> const& reported,
                                 std::string const& default_file);

/// The catalog of diagnostics: `id`, `severity`, `meaning`, `fix` and `rules` of each.
formats::OrderedJson write_kinds();

}  // namespace ssbroute::api

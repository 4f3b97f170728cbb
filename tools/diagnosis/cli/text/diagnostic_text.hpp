// Diagnostics as labeled lines, for where and lint.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/text/output.hpp"
#include "diagnosis/diagnose.hpp"
#include "diagnosis/import/catalog/reported.hpp"

namespace ssbroute::cli {

/// An indented `label: text` line.
std::string labeled_line(std::string_view label, std::string_view text, Style style = Style::dim);

Style severity_style(Severity severity);

/// `file:line`; empty if the place is not known.
std::string place_text(Place const& place);

/// The notes, advice and fix.
std::string remedy_text(diagnosis::Estate const& estate, diagnosis::Diagnostic const& diagnostic);

std::string assumptions_text(diagnosis::Estate const& estate, std::vector<Doubt> const& assumptions);

/// The assumptions that were `omitted`, and the others about the input that were not `shown`. Unless
/// `lists_all`, one line counts them. The defaults of every script, such as the routes of msdb, get no line.
std::string other_assumptions_text(diagnosis::Estate const& estate, std::vector<Doubt> const& shown,
                                   std::vector<Doubt> omitted, bool lists_all);

/// Says where the input has parts that were not used, so that a result never looks complete without them.
std::string omissions_line(std::vector<formats::Reported> const& reported);

/// A diagnostic with a heading, as lint prints it.
std::string finding_text(diagnosis::Estate const& estate, diagnosis::Diagnostic const& finding);

}  // namespace ssbroute::cli

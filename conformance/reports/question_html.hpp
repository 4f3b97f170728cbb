// Renders a case's request as HTML tables.
#pragma once

#include <optional>
#include <string>

#include "conformance/reports/report.hpp"
#include "json/json_text.hpp"

namespace ssbroute::conformance {

/// The scenario or timeline of a case, or the text of an invalid scenario.
std::string question_html(CaseReport const& one, Suite suite);

/// A member as text, or nullopt if it is missing or null.
std::optional<std::string> member(formats::OrderedJson const& value, char const* name);
/// An array member, or an empty array if it is missing or has another type.
formats::OrderedJson list(formats::OrderedJson const& value, char const* name);
/// An array's elements, separated by commas.
std::string joined(formats::OrderedJson const& values);

}  // namespace ssbroute::conformance

// Lenient access to the JSON in a report. A report can come from a file, so a member can have any type.
#pragma once

#include <optional>
#include <string>

#include "formats/json/json_text.hpp"
#include "model/outcome.hpp"

namespace ssbroute::conformance {

/// A member as text, or nullopt if it is missing or null.
std::optional<std::string> member(formats::OrderedJson const& value, char const* name);
/// An array member, or an empty array if it is missing or has another type.
formats::OrderedJson const& list(formats::OrderedJson const& value, char const* name);
/// An object member, or an empty object if it is missing or has another type.
formats::OrderedJson const& object(formats::OrderedJson const& value, char const* name);
/// An array's elements, separated by commas.
std::string joined(formats::OrderedJson const& values);

/// Reads an outcome and ignores the members that explain it, such as its trace and readings.
std::optional<Outcome> outcome_in(formats::OrderedJson const& value);
/// An outcome in the words of a verdict's explanation. Anything else is printed as JSON.
std::string outcome_text(formats::OrderedJson const& value);

}  // namespace ssbroute::conformance

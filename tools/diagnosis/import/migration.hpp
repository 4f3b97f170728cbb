// Brings a saved import of an earlier release to the current form, so that no other code needs to know the
// earlier forms.
#pragma once

#include <set>
#include <string>

#include "diagnosis/import/import.hpp"

namespace ssbroute::formats {

inline constexpr auto format_member = "ssbroute_import";

/// Releases before 0.13.0 saved no format number.
bool has_format_number(Json const& import);

/// Whether only a later release can read the import.
bool has_later_format(Json const& import);

/// For an import without a format number. Each step recognizes an earlier form by what it lacks.
void migrate(Import& import);

/// For a doubt that was saved without a reason.
void restore_reason(Doubt& saved);

/// The GUIDs in the JSON of an import that are placeholders. Empty for any other JSON.
std::set<std::string> saved_placeholders(Json const& import);

}  // namespace ssbroute::formats

// Brings a saved import of an earlier release to the current form, so that no other code needs to know the
// earlier forms.
#pragma once

#include <set>
#include <string>

#include "diagnosis/import/import.hpp"

namespace ssbroute::formats {

/// A saved import has no version, so each step recognizes an earlier form by what it lacks.
void migrate(Import& import);

/// For a doubt that was saved without a reason.
void restore_reason(Doubt& saved);

/// The GUIDs in the JSON of an import that are placeholders. Empty for any other JSON.
std::set<std::string> saved_placeholders(Json const& import);

}  // namespace ssbroute::formats

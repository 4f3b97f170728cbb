// Brings a saved import of an earlier release to the current form, so that no other code needs to know the
// earlier forms.
#pragma once

#include "diagnosis/import/import.hpp"

namespace ssbroute::formats {

/// A saved import has no version, so each step recognizes an earlier form by what it lacks.
void migrate(Import& import);

}  // namespace ssbroute::formats

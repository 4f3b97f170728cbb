// The advice for a doubt depends on which files describe the estate.
#pragma once

#include <string>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/estate/estate.hpp"

namespace ssbroute::diagnosis {

std::string advice(Estate const& estate, Doubt const& doubt);

/// The doubt's sentence, followed by its advice.
std::string explanation(Estate const& estate, Doubt const& doubt);

/// The doubt as a reason for "cannot tell".
Diagnostic note_about(Estate const& estate, Doubt const& doubt);

}  // namespace ssbroute::diagnosis

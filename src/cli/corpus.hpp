// The golden corpus that the program carries with it.
#pragma once

#include <vector>

#include "files/source.hpp"

namespace ssbroute::cli {

/// Each file of the corpus, under its path in it.
std::vector<formats::Source> golden_corpus();

}  // namespace ssbroute::cli

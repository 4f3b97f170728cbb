// The edit distance between names, for recognizing typos.
#pragma once

#include <cstddef>

#include "text/utf_8.hpp"

namespace ssbroute {

/// How many typos a name of this length can have and still be recognized.
std::size_t tolerated_typos(std::size_t length);

/// The optimal string alignment distance between two names, or `limit` + 1 if it is greater than `limit`.
std::size_t typing_errors(Letters const& a, Letters const& b, std::size_t limit);

}  // namespace ssbroute

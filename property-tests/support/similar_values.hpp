// Values that are assembled from parts, so that a property knows how they compare without asking the code
// under test.
#pragma once

#include <string>

#include "conformance/generation/drawing.hpp"

namespace ssbroute::testing {

/// Two spellings of one value, or two values that differ in one part.
struct SimilarValues {
    std::string first;
    std::string second;
    bool are_equal = false;
};

/// Valid network addresses that end with the port.
SimilarValues draw_similar_addresses(generation::Dice& dice);
SimilarValues draw_similar_guids(generation::Dice& dice);
/// Names of services, databases or routes, most of which are not ASCII.
SimilarValues draw_similar_names(generation::Dice& dice);

/// The time that is this far from `generation::noon()`, in any time zone. The distance is less than a day.
std::string draw_time_text(generation::Dice& dice, int milliseconds);

}  // namespace ssbroute::testing

// The steps of a history in prose.
#pragma once

#include <string>

#include "delivery/timeline/observation.hpp"

namespace ssbroute::delivery {

/// What happened, without time, instance or message: "acknowledgement: sent to TCP://shop:4022".
std::string step_in_words(Observation const& step);

}  // namespace ssbroute::delivery

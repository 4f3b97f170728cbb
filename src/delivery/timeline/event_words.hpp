// Descriptions of timeline events for users.
#pragma once

#include <string>

#include "delivery/timeline/timeline.hpp"

namespace ssbroute::delivery {

/// "south is the principal of Store now"; empty for an event that only sends, acknowledges or waits.
std::string change_in_words(Timeline const& timeline, EventKind const& event);

}  // namespace ssbroute::delivery

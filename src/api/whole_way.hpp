// A message on its way over several servers, and what comes back.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/asked_messages.hpp"
#include "api/message_answer.hpp"
#include "import/import.hpp"

namespace ssbroute::api {

/// Follows the message to its target, and the acknowledgement and the reply back: the first place that is to
/// blame, if it is not the sending server itself. `import` has the addresses that `network_of` gives.
std::optional<Obstacle> first_obstacle(formats::Import const& import, AskedMessage const& asked);

}  // namespace ssbroute::api

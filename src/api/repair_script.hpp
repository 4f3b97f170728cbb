// All that mends what keeps messages from arriving, as one script.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "api/asked_messages.hpp"
#include "api/message_answer.hpp"

namespace ssbroute::api {

/// T-SQL for SSMS and sqlcmd, each statement with its reason as a comment. A later statement is made for
/// tables in which the earlier ones have been carried out: run whole, it lets every message arrive that a
/// change to these servers can help.
/// `find_obstacle` follows a message behind its first server.
using FindObstacle = std::function<std::optional<Obstacle>(formats::Import const&, AskedMessage const&)>;
std::string repair_script(formats::Import const& import, std::vector<AskedMessage> const& asked,
                          FindObstacle const& find_obstacle = {});

}  // namespace ssbroute::api

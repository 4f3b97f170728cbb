// The role of a server behind an availability group listener.
#pragma once

#include <cstdint>
#include <string_view>

#include "diagnosis/model/facts.hpp"

namespace ssbroute::diagnosis {

/// The role of a server in the group that a host name stands for.
enum class ListenerRole : std::uint8_t {
    none,  ///< the name is not known to be a listener
    primary,
    secondary,
    unknown,
};

/// If the export does not give the listener's group, the role is known only if the server has the same role
/// in all of its groups. Returns `none` for a server without availability databases.
ListenerRole role_behind(ServerFacts const& server, std::string_view listener);

/// Empty if the export does not give the group.
std::string_view group_of_listener(ServerFacts const& facts, std::string_view listener);

}  // namespace ssbroute::diagnosis

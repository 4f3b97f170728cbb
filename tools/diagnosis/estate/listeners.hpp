// Availability group listeners. A listener leads to the primary replica of its own group.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "diagnosis/estate/server.hpp"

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
ListenerRole role_behind(Server const& server, std::string_view listener);

/// The DNS name of the listener of a database's group. Empty if it has none, or the export does not say
/// which.
std::string listener_of(Server const& server, std::string_view database);

/// Whether the database is a replica, and is not known to be in another group than the listener.
bool may_be_behind(Server const& server, std::string_view database, std::string_view listener);

}  // namespace ssbroute::diagnosis

// Availability group listeners. A listener leads to the primary replica of its own group.
#pragma once

#include <string>
#include <string_view>

#include "diagnosis/estate/server.hpp"
#include "diagnosis/model/listener_role.hpp"

namespace ssbroute::diagnosis {

inline ListenerRole role_behind(Server const& server, std::string_view listener) {
    return role_behind(server.background.facts, listener);
}

/// The DNS name of the listener of a database's group. Empty if it has none, or the export does not say
/// which.
std::string listener_of(Server const& server, std::string_view database);

/// Whether the database is a replica, and is not known to be in another group than the listener.
bool may_be_behind(Server const& server, std::string_view database, std::string_view listener);

}  // namespace ssbroute::diagnosis

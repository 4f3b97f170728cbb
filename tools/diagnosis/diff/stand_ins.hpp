// Each import numbers its stand-in identifiers by itself, so equal numbers in two imports mean nothing.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "diagnosis/estate/server.hpp"

namespace ssbroute::diagnosis {

/// The same server in two configurations. One of the two is null if only the other has it.
struct ServerPair {
    Server* first = nullptr;
    Server* second = nullptr;
};

/// Gives a database that has a stand-in the same identifier in both configurations, also in routes. That is
/// its real identifier if one configuration has it. Returns the database name of each remaining stand-in,
/// which is empty if only routes have it.
std::map<BrokerIdentifier, std::string> align_stand_ins(std::vector<ServerPair> const& servers);

}  // namespace ssbroute::diagnosis

// Differences between two states of a server that the routing rules do not see, and parts that cannot be
// compared.
#pragma once

#include <string>
#include <vector>

#include "diagnosis/estate/server.hpp"

namespace ssbroute::diagnosis {

/// A setting of the Service Broker endpoint that both configurations give, with different values.
struct EndpointChange {
    /// `exists`, `state` or `port`. A change of forwarding shows in the answers to messages.
    std::string setting;
    std::string first;
    std::string second;
};

/// Adds a sentence to `not_compared` for each setting that only one configuration gives.
std::vector<EndpointChange> compare_endpoints(Server const& first, Server const& second,
                                              std::vector<std::string>& not_compared);

/// Gives each database that an export could not read the contents that it has in the other configuration, so
/// that it does not appear emptied. Adds a sentence to `not_compared` for each.
void fill_unreadable_databases(Server& first, Server& second, std::vector<std::string>& not_compared);

}  // namespace ssbroute::diagnosis

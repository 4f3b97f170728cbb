// Whether the routes of one database lead to another. An expired or misspelled route counts if no route that
// works takes its place.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/estate/estate.hpp"

namespace ssbroute::diagnosis {

/// One direction of a link between two databases.
struct Direction {
    Site from;
    Site to;
    ServiceName service;
    /// The messages carry the broker identifier of `to`, and a message or route of `from` names it.
    bool is_named = false;
};

/// Where a route leads, from the worst fit to the best.
enum class Reach : std::uint8_t {
    elsewhere,  ///< to another database or server
    dead_end,   ///< there is no route, or it ends at a forwarder
    near_miss,  ///< its address or its broker identifier would have to change
    destination,
    destination_by_identifier,  ///< the route also names the destination's broker identifier
};

struct RouteReach {
    Reach reach = Reach::dead_end;
    /// The route of `from`.
    std::optional<Route> route = {};
    /// The hosts on the path that are only assumed to mean a server, and those servers.
    std::set<std::pair<std::string, ServerId>> assumed_names = {};
};

/// Follows the routes of `from` for the service, through any forwarders.
RouteReach reach_of(Estate const& estate, Direction const& direction);
RouteReach reach_of(Estate const& estate, Direction const& direction, Route const& route);

/// The name of a service, then the names that look the same and belong to no other service.
std::vector<ServiceName> spellings_of(Estate const& estate, ServiceName const& service);

/// The routes that the rules match by service name (EXPIRY-1, MATCH-1 to MATCH-3).
std::vector<Route> matched_by_name(Estate const& estate, Site const& table, ServiceName const& service,
                                   std::optional<BrokerIdentifier> const& identifier);

}  // namespace ssbroute::diagnosis

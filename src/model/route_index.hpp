// The two lookups that keep a decision from scanning a whole routing table.
#pragma once

#include <algorithm>
#include <optional>
#include <span>
#include <vector>

#include "model/routing_table.hpp"

namespace ssbroute {

/// The table without the routes for other services or other broker identifiers. Routes to the dynamic routing
/// service always remain. spec/proof proves that the omitted routes cannot change an outcome
/// (`irrelevant_routes_change_nothing`).
///
/// The routes for one service name keep the table's order, on which traces and seeded samples depend.
std::vector<Route> relevant_routes(RoutingTable const& table, ServiceName const& service,
                                   std::optional<BrokerIdentifier> const& identifier);

/// The routes whose lifetime satisfies `has_passed`, earliest first. If `has_passed` accepts a time, it must
/// accept every earlier one.
template <typename Predicate>
std::span<Route const* const> routes_with_passed_lifetime(RoutingTable const& table, Predicate has_passed) {
    auto const routes = table.by_lifetime();
    auto const end = std::partition_point(routes.begin(), routes.end(),
                                          [&](Route const* route) { return has_passed(*route->lifetime); });
    return routes.first(static_cast<std::size_t>(end - routes.begin()));
}

}  // namespace ssbroute

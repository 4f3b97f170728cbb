// Why the oracle delays or drops a message. The first explanation that fits is reported.
#include <array>
#include <utility>

#include "diagnosis/causes/cause.hpp"
#include "diagnosis/causes/explanations.hpp"
#include "diagnosis/fixes/topology.hpp"

namespace ssbroute::diagnosis {

Diagnostic routing_cause(TripHop const& at) {
    constexpr std::array explanations = {
        moved_database,
        disabled_broker,
        forwarding_off,
        offline_database,
        leftover_query_notification,
        local_route_to_moved_database,
        chosen_route_is_stale,
        look_alike_route,
        expired_route,
        stale_conversation,
        shadowed_by_dynamic_routing,
        no_route_to_local_service,
        look_alike_service,
        missing_local_service,
        dead_end,
        misspelled_route,
        route_for_another_identifier,
        route_in_another_database,
        orphaned_notification,
    };
    for (auto const explanation : explanations)
        if (auto found = explanation(at)) return std::move(*found);
    return missing_route(at);
}

std::optional<Site> local_destination(TripHop const& at) {
    for (auto const& site : at.destinations().sites)
        if (site.server == at.hop.server) return site;
    return std::nullopt;
}

bool can_pass_on(TripHop const& at) { return !at.is_incoming() || acts_as_forwarder(at, at.hop.server); }

bool belongs_to_no_database(TripHop const& at, std::optional<BrokerIdentifier> const& identifier) {
    return identifier && at.estate.sites_with(*identifier).empty();
}

std::span<Route const> matching_routes(TripHop const& at, RoutesOfOneName const& routes) {
    if (!at.identifier()) return routes.all();
    auto const same = routes.with_identifier(*at.identifier());
    return same.empty() ? routes.without_identifier() : same;
}

}  // namespace ssbroute::diagnosis

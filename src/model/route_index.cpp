#include "model/route_index.hpp"

namespace ssbroute {

std::vector<Route> relevant_routes(RoutingTable const& table, ServiceName const& service,
                                   std::optional<BrokerIdentifier> const& identifier) {
    std::vector<Route> relevant;
    auto const add = [&](std::span<Route const> routes) {
        relevant.insert(relevant.end(), routes.begin(), routes.end());
    };
    auto const add_unless_for_another_identifier = [&](RoutesOfOneName const& routes) {
        if (!identifier) return add(routes.all());
        add(routes.without_identifier());
        add(routes.with_identifier(*identifier));
    };

    if (service.text() != dynamic_routing_service)
        add_unless_for_another_identifier(table.named(service.text()));
    add_unless_for_another_identifier(table.unnamed());
    add(table.named(dynamic_routing_service).all());
    return relevant;
}

}  // namespace ssbroute

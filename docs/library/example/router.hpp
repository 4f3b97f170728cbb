// An unfinished router. It sends outgoing messages to other servers, and declines everything else.
#pragma once

#include <optional>
#include <ssbroute/ssbroute.hpp>

inline std::optional<ssbroute::Outcome> my_router(ssbroute::Scenario const& scenario) {
    auto const* sender = scenario.origin();
    if (sender == nullptr || sender->broker == ssbroute::Broker::disabled) return std::nullopt;

    ssbroute::Route const* chosen = nullptr;
    for (auto const* route : sender->routes.as_given()) {
        if (route->lifetime && route->lifetime <= scenario.now()) continue;
        if (route->remote_service_name != scenario.message().to_service_name) continue;
        if (route->broker_instance != scenario.message().to_broker_instance) continue;
        if (!route->address.is_network() || scenario.instance().is_own_address(route->address))
            return std::nullopt;
        if (chosen == nullptr || route->mirror_address) chosen = route;
    }
    if (chosen == nullptr) return std::nullopt;
    return ssbroute::Send{chosen->address, chosen->mirror_address};
}

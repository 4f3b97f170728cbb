// Changed copies of an instance, which is immutable.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "model/instance.hpp"

namespace ssbroute {

inline InstanceParts parts_of(Instance const& instance) {
    return {instance.message_forwarding(),
            {instance.addresses().begin(), instance.addresses().end()},
            {instance.pending_route_requests().begin(), instance.pending_route_requests().end()},
            {instance.databases().begin(), instance.databases().end()}};
}

/// Calls `change` with the optional broker identifier of each database and each route.
template <typename Change>
InstanceParts with_identifiers(Instance const& instance, Change const& change) {
    auto parts = parts_of(instance);
    for (auto& database : parts.databases) {
        change(database.service_broker_guid);
        std::vector<Route> routes;
        for (auto const* route : database.routes.as_given())
            change(routes.emplace_back(*route).broker_instance);
        database.routes = RoutingTable(std::move(routes));
    }
    return parts;
}

}  // namespace ssbroute

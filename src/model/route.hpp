// A row of sys.routes.
#pragma once

#include <optional>
#include <string>

#include "address.hpp"
#include "broker_identifier.hpp"
#include "service_name.hpp"
#include "utc_time.hpp"

namespace ssbroute {

/// A route, with the columns of sys.routes that play a part in routing. `route_id` and `principal_id`
/// play none.
struct Route {
    /// Unique in a routing table; plays no part in a decision.
    std::string name;
    /// Nothing: any service.
    std::optional<ServiceName> remote_service_name;
    /// Nothing: any identifier.
    std::optional<BrokerIdentifier> broker_instance;
    /// When the route expires; nothing: never.
    std::optional<UtcTime> lifetime;
    Address address;
    /// Nothing: the route is not mirrored.
    std::optional<Address> mirror_address;
};

/// Whether two routes count as one when choosing (CHOOSE-0). The mirror address is not compared.
inline bool are_identical(Route const& a, Route const& b) {
    return a.address == b.address && a.broker_instance == b.broker_instance &&
           a.remote_service_name == b.remote_service_name;
}

}  // namespace ssbroute

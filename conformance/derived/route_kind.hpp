// The kinds of route for which an implementation is likely to have separate code.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

#include "conformance/generation/scenario_parts.hpp"

namespace ssbroute::conformance {

/// Which messages a route is for.
enum class RouteScope : std::uint8_t { catch_all, named, identified, dynamic_routing };
/// Where a route leads.
enum class RouteDestination : std::uint8_t { local, network, mirrored, transport };

inline RouteScope scope_of(Route const& route) {
    if (generation::is_to_dynamic_routing(route)) return RouteScope::dynamic_routing;
    if (route.broker_instance) return RouteScope::identified;
    return route.remote_service_name ? RouteScope::named : RouteScope::catch_all;
}

inline RouteDestination destination_of(Route const& route) {
    if (route.mirror_address) return RouteDestination::mirrored;
    if (route.address.is_local()) return RouteDestination::local;
    return route.address.is_transport() ? RouteDestination::transport : RouteDestination::network;
}

struct RouteKind {
    std::string_view id;
    RouteScope scope;
    RouteDestination destination;

    [[nodiscard]] bool contains(Route const& route) const {
        return scope_of(route) == scope && destination_of(route) == destination;
    }
};

/// Every combination of scope and destination that the DEFINE rules allow.
inline constexpr std::array route_kinds = {
    RouteKind{"catch-all-local", RouteScope::catch_all, RouteDestination::local},
    RouteKind{"catch-all-network", RouteScope::catch_all, RouteDestination::network},
    RouteKind{"transport", RouteScope::catch_all, RouteDestination::transport},
    RouteKind{"named-local", RouteScope::named, RouteDestination::local},
    RouteKind{"named-network", RouteScope::named, RouteDestination::network},
    RouteKind{"identified-local", RouteScope::identified, RouteDestination::local},
    RouteKind{"identified-network", RouteScope::identified, RouteDestination::network},
    RouteKind{"mirrored", RouteScope::identified, RouteDestination::mirrored},
    RouteKind{"dynamic-local", RouteScope::dynamic_routing, RouteDestination::local},
    RouteKind{"dynamic-network", RouteScope::dynamic_routing, RouteDestination::network},
};

/// There must be a kind with this id.
constexpr RouteKind const& route_kind(std::string_view id) {
    return *std::find_if(route_kinds.begin(), route_kinds.end(),
                         [&](RouteKind const& kind) { return kind.id == id; });
}

/// The routes that share a scope or a destination.
struct RouteClass {
    /// A plural noun phrase.
    std::string_view name;
    bool (*contains)(Route const&);
};

inline constexpr std::array route_classes = {
    RouteClass{"LOCAL routes", [](Route const& r) { return destination_of(r) == RouteDestination::local; }},
    RouteClass{"network routes",
               [](Route const& r) { return destination_of(r) == RouteDestination::network; }},
    RouteClass{"mirrored routes",
               [](Route const& r) { return destination_of(r) == RouteDestination::mirrored; }},
    RouteClass{"TRANSPORT routes",
               [](Route const& r) { return destination_of(r) == RouteDestination::transport; }},
    RouteClass{"dynamic routing routes",
               [](Route const& r) { return scope_of(r) == RouteScope::dynamic_routing; }},
    RouteClass{"catch-all routes", [](Route const& r) { return scope_of(r) == RouteScope::catch_all; }},
    RouteClass{"routes with only a service name",
               [](Route const& r) { return scope_of(r) == RouteScope::named; }},
    RouteClass{"routes with an identifier",
               [](Route const& r) { return scope_of(r) == RouteScope::identified; }},
};

}  // namespace ssbroute::conformance

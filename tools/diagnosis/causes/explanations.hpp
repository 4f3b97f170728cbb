// The possible explanations for a delay or a drop. Each returns a cause if it fits the hop, and
// routing_cause.cpp tries them in order. Internal to this folder.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/walk/trip_hop.hpp"

namespace ssbroute::diagnosis {

using MaybeCause = std::optional<Diagnostic>;

/// A database on the hop's own server that the message can be for.
std::optional<Site> local_destination(TripHop const& at);

/// Whether the hop's server is the sender's, or acts as a forwarder.
bool can_pass_on(TripHop const& at);

bool belongs_to_no_database(TripHop const& at, std::optional<BrokerIdentifier> const& identifier);

/// The routes whose identifier would match the message.
std::span<Route const> matching_routes(TripHop const& at, RoutesOfOneName const& routes);

// database_causes.cpp
MaybeCause disabled_broker(TripHop const& at);
MaybeCause moved_database(TripHop const& at);
MaybeCause offline_database(TripHop const& at);
MaybeCause local_route_to_moved_database(TripHop const& at);

// service_name_causes.cpp
MaybeCause look_alike_route(TripHop const& at);
MaybeCause misspelled_route(TripHop const& at);
MaybeCause look_alike_service(TripHop const& at);
std::string similar_route_advice(TripHop const& at);

// identifier_causes.cpp
MaybeCause chosen_route_is_stale(TripHop const& at);
MaybeCause stale_conversation(TripHop const& at);
MaybeCause route_for_another_identifier(TripHop const& at);
MaybeCause orphaned_notification(TripHop const& at);
MaybeCause leftover_query_notification(TripHop const& at);

// dead_end_causes.cpp
MaybeCause forwarding_off(TripHop const& at);
MaybeCause missing_local_service(TripHop const& at);
MaybeCause dead_end(TripHop const& at);

// missing_route_causes.cpp
MaybeCause expired_route(TripHop const& at);
MaybeCause shadowed_by_dynamic_routing(TripHop const& at);
MaybeCause no_route_to_local_service(TripHop const& at);
MaybeCause route_in_another_database(TripHop const& at);
Diagnostic missing_route(TripHop const& at);

}  // namespace ssbroute::diagnosis

// Scenarios that reach a given stage of a decision, so that a property can name the outcome it expects.
// The functions that return a new scenario draw it, and therefore work only inside a property.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "support/asking.hpp"
#include "support/generators.hpp"

namespace ssbroute::testing {

using RoutePredicate = std::function<bool(Route const&)>;

/// The GUID that is most frequent in drawn scenarios.
BrokerIdentifier common_identifier();

/// A message that is matched against a table of live routes, none of which leads back to the instance.
ScenarioParts reaching_matching(Shape const& shape = {});
/// The same, with a table in which one step matches every route. It has at least one route.
ScenarioParts with_matching_routes(Shape const& shape = {});
/// The same, with exactly one route.
ScenarioParts with_one_matching_route(Shape const& shape = {});

ScenarioParts without_routes(ScenarioParts parts, RoutePredicate const& is_removed);
/// Adds routes that later matching steps would find, unless the table's routes are catch-all routes.
ScenarioParts with_shadowed_routes(ScenarioParts parts);
/// Enables forwarding and gives each route its own network address, so that an outcome identifies its route.
ScenarioParts with_distinct_addresses(ScenarioParts parts);

/// The identifier that the conversation specifies, or else the table's first route.
std::optional<BrokerIdentifier> specified_identifier(ScenarioParts const& parts);
/// Enables the database's broker, and takes its identifier away from the other databases.
void enable(ScenarioParts& parts, DatabaseParts& database);
/// Makes the message an initiator's if REPLY-1 would apply to it.
void avoid_reply(ScenarioParts& parts);
/// Removes the target service from the enabled databases.
void remove_service(ScenarioParts& parts);
/// Moves the service and the specified identifier to one enabled database, and returns its name.
std::string place_service(Dice& dice, ScenarioParts& parts);
/// Specifies an identifier, and moves the service to a database that does not have that identifier.
void misplace_service(Dice& dice, ScenarioParts& parts);

/// The outcome of a chosen route to this address: `send`, `forward`, or `drop` if forwarding is disabled.
Outcome passed_on(ScenarioParts const& parts, Address const& address,
                  std::optional<Address> const& mirror_address = std::nullopt);
/// The outcomes of the table's network routes that satisfy the predicate.
Lines passed_on_by(ScenarioParts const& parts, RoutePredicate const& is_used);
/// The outcome of CHOOSE-5.
Outcome undeliverable(ScenarioParts const& parts);

/// Asserts that exactly these outcomes are permitted. An incoming message must also have them if it became
/// incoming by LOOP-1, and took its identifier from the route.
void expect_permitted(ScenarioParts const& parts, Lines const& expected);
void expect_permitted(ScenarioParts const& parts, Outcome const& expected);

}  // namespace ssbroute::testing

// Implements the first two paragraphs of "Routing process description". They are Microsoft's prose, and the
// rule numbers are ours.
#include "routing/routes_in_scope.hpp"

#include "model/route_index.hpp"

namespace ssbroute::routing {

// SCOPE-1. An outgoing message is routed using sys.routes in its sending database.
// SCOPE-2. An incoming message is routed using msdb.sys.routes.
// SCOPE-3. Matching is the same for outgoing and incoming messages, except for the table that is searched.
RoutingTable const& table_in_scope(Decision const& decision) {
    if (decision.is_outgoing()) {
        Database const& origin = *decision.scenario.origin();
        decision.observer.passed({Rule::scope_1, TableFound{origin}});
        return origin.routes;
    }
    Database const& msdb = decision.instance().msdb();
    decision.observer.passed({Rule::scope_2, TableFound{msdb}});
    return msdb.routes;
}

// EXPIRY-1. A route whose lifetime has passed is ignored. A route without a lifetime never expires.
Routes expiry_1(Decision const& decision, Expiry const& expiry, Routes routes) {
    return decision.filter(
        routes, [&](Route const& route) { return !route.lifetime || !expiry.has_passed(*route.lifetime); });
}

// Part of EXPIRY-1. The readings expiry-instant and expired-route-existing-conversation settle the edge
// cases.
bool Expiry::has_passed(UtcTime lifetime) const {
    auto const has_passed_at = [&](UtcTime time) {
        return lifetime < time || (lifetime == time && at_the_instant == ExpiryInstant::expired);
    };
    if (conversation_begun_at && existing_conversation == ExpiredRouteExistingConversation::kept)
        return has_passed_at(*now) && has_passed_at(*conversation_begun_at);
    return has_passed_at(*now);
}

namespace {

std::span<Route const* const> expired_routes(RoutingTable const& table, Expiry const& expiry) {
    return routes_with_passed_lifetime(table, [&](UtcTime lifetime) { return expiry.has_passed(lifetime); });
}

// Part of EXPIRY-1. Asks for each of the two readings only if it changes which routes of the table expire.
Expiry ask_expiry_readings(Decision const& decision, RoutingTable const& table) {
    using Existing = ExpiredRouteExistingConversation;
    Expiry expiry{decision.scenario.now(), decision.message().conversation_begun_at};
    auto const count = [&](ExpiryInstant instant, Existing existing) {
        return expired_routes(table, {expiry.now, expiry.conversation_begun_at, instant, existing}).size();
    };
    auto const instant_matters = [&](Existing existing) {
        return count(ExpiryInstant::expired, existing) != count(ExpiryInstant::live, existing);
    };
    if (instant_matters(Existing::ignored) || instant_matters(Existing::kept))
        expiry.at_the_instant = decision.arbiter.answer<ExpiryInstant>();
    if (count(expiry.at_the_instant, Existing::ignored) != count(expiry.at_the_instant, Existing::kept))
        expiry.existing_conversation = decision.arbiter.answer<Existing>();
    return expiry;
}

}  // namespace

// Part of EXPIRY-1. The trace lists the expired routes of the whole table. For speed, the rules receive only
// the routes that are not for another service or identifier.
Routes live_routes(Decision const& decision, RoutingTable const& table) {
    auto const expiry = ask_expiry_readings(decision, table);
    if (auto const expired = expired_routes(table, expiry); !expired.empty())
        decision.observer.passed({Rule::expiry_1, RoutesExpired{expired}});
    auto const routes =
        decision.list([&] { return relevant_routes(table, decision.service(), decision.identifier()); });
    return expiry_1(decision, expiry, routes);
}

}  // namespace ssbroute::routing

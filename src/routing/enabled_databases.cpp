// Implements ENABLED-1, which comes from "Managing Service Broker Identities". The rule number is ours.
#include "routing/enabled_databases.hpp"

#include <algorithm>

namespace ssbroute::routing {
namespace {

// ENABLED-1. For routing, a database whose broker is disabled has no services and no identifier.
Databases enabled_1(Decision const& decision, Databases databases) {
    return decision.filter(databases,
                           [](Database const* database) { return database->broker == Broker::enabled; });
}

}  // namespace

// Part of ENABLED-1.
Databases databases_with_service(Decision const& decision) {
    return enabled_1(decision, decision.instance().databases_listing(decision.service()));
}

// Part of ENABLED-1.
bool has_service(Decision const& decision, Database const& database) {
    auto const databases = databases_with_service(decision);
    return std::find(databases.begin(), databases.end(), &database) != databases.end();
}

// Part of ENABLED-1. At most one enabled database has the identifier.
Database const* database_with_identifier(Decision const& decision, BrokerIdentifier const& identifier) {
    auto const databases = enabled_1(decision, decision.instance().databases_listing(identifier));
    return databases.empty() ? nullptr : databases.front();
}

}  // namespace ssbroute::routing

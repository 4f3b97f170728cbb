// The databases that routing can see (ENABLED-1). The rules look up services and identifiers only here.
#pragma once

#include "routing/decision.hpp"

namespace ssbroute::routing {

/// The databases that have the target service, in the instance's order.
Databases databases_with_service(Decision const& decision);

/// Whether this database has the target service.
bool has_service(Decision const& decision, Database const& database);

/// Returns nullptr if no database has the identifier.
Database const* database_with_identifier(Decision const& decision, BrokerIdentifier const& identifier);

}  // namespace ssbroute::routing

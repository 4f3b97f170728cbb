// Transformations that change the routes, databases and addresses of a case without changing its outcomes.
#pragma once

#include <cstdint>

#include "conformance/derived/decoy_routes.hpp"

namespace ssbroute::conformance::derivation {

enum class Expires : std::uint8_t { soon, late };
/// Gives a future lifetime to every route that has none.
Transformation future_lifetimes(Expires expires);

enum class WhichRoutes : std::uint8_t { added, all };
/// Applies the transformation, then gives routes a future lifetime.
Transformation with_lifetimes(Transformation transformation, WhichRoutes which);

enum class Respelled : std::uint8_t { message, instance };
/// Spells identifiers in upper case and braces, on one side of each comparison.
Transformation respelled_identifiers(Respelled side);
/// Applies the transformation, then removes the braces, which would make the case optional.
Transformation without_braces(Transformation transformation);
/// Spells `LOCAL`, `TRANSPORT` and the instance's own addresses in another case.
Transformation respelled_addresses();
/// Makes service names long and not ASCII, and adds routes whose names differ only at the end.
Transformation long_names();

/// Repeats every route under another name.
Transformation duplicate_routes();
/// Adds many unrelated routes and databases.
Transformation large_instance(Placement placement);

/// Adds services with similar and unrelated names.
Transformation similar_services(Placement placement);
/// Adds a database that has the service and the identifier, and whose broker is disabled.
Transformation disabled_database(Placement placement);
/// Adds the service to databases that the LOCATE rules do not reach.
Transformation rival_databases(Placement placement);
/// Gives the instance addresses that must not cause a loop.
Transformation harmless_own_addresses();

}  // namespace ssbroute::conformance::derivation

// Transformations that add decoys: routes that must lose, and that change the outcome if they do not.
#pragma once

#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/derived/mutable_case.hpp"
#include "conformance/derived/route_kind.hpp"

namespace ssbroute::conformance::derivation {

/// Whether additions go before or after the existing entries of a list.
enum class Placement : std::uint8_t { first, last };

constexpr std::string_view id(Placement placement) {
    return placement == Placement::first ? "first" : "last";
}

template <typename Value>
void insert(std::vector<Value>& values, Value value, Placement placement) {
    values.insert(placement == Placement::first ? values.begin() : values.end(), std::move(value));
}

/// Adds a database, renaming it if its name is taken.
void add_database(MutableCase& test_case, generation::DatabaseParts database, Placement placement);

/// A live route of this kind that would match the case's message. Its name and host start with `label`, so
/// that a wrong answer shows which decoy was chosen.
Route decoy_route(MutableCase const& test_case, RouteKind const& kind, std::string_view label);

/// Adds routes to a table, renaming those whose name is taken.
void add_routes(generation::DatabaseParts& database, std::vector<Route> routes, Placement placement);

// Each of these adds decoys of every applicable kind.

/// Routes that have just expired.
Transformation expired_routes(Placement placement);
Transformation long_expired_routes();
/// Routes for services with similar names.
Transformation similar_routes(Placement placement);
/// Routes with identifiers other than the conversation's.
Transformation routes_with_other_identifiers(Placement placement);
/// Routes that match at a later MATCH step.
Transformation later_routes(Placement placement);
/// Routes that match at the same step but are not chosen.
Transformation outranked_routes(Placement placement);
/// Routes in the tables that are not searched.
Transformation routes_out_of_scope(Placement placement);

/// Transformations that each add a single decoy to an empty table.
std::vector<Transformation> lone_decoys();

}  // namespace ssbroute::conformance::derivation

// A catalog of values that servers hold and that parsers, databases and libraries get wrong.
//
// The derived cases, the laws and the fuzzer all draw from it. The ids and values of an entry are part of
// released cases, so add a new entry instead of changing one. A value that needs a convention
// (conventions.hpp) makes the cases of its entry optional, so keep such values in entries of their own.
#pragma once

#include <string>
#include <vector>

namespace ssbroute::generation {

struct CatalogEntry {
    std::string id;
    /// Each of these takes a turn as the value that decides the outcome.
    std::vector<std::string> values;
    /// These only appear next to one of the values.
    std::vector<std::string> decoys = {};
};
using ValueCatalog = std::vector<CatalogEntry>;

// In these catalogs, the values and decoys of an entry all differ, but a careless comparison confuses them.

ValueCatalog const& similar_service_names();
/// Too long for a local service, but not for a route.
ValueCatalog const& long_service_names();
/// Names of databases and routes.
ValueCatalog const& similar_object_names();
ValueCatalog const& similar_guids();
/// Identifiers that a route or a conversation can have, although most are not GUIDs.
ValueCatalog const& similar_identifier_texts();
/// The values are valid network addresses.
ValueCatalog const& similar_network_addresses();
/// The values of an entry are in ascending order.
ValueCatalog const& ascending_times();

// In these catalogs, an entry has two spellings of one value.

ValueCatalog const& guid_spellings();
ValueCatalog const& address_spellings();

/// Service names that only seem to start with a network address.
ValueCatalog const& false_addresses();

}  // namespace ssbroute::generation

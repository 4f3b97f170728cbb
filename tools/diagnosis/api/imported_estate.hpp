// Converts imported instances to an estate for diagnosis.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "diagnosis/estate/estate.hpp"
#include "diagnosis/import/import.hpp"

namespace ssbroute::api {

/// Lets the aliases bind the names that scripts connect to.
formats::ImportOptions with_aliases(formats::ImportOptions options,
                                    std::vector<diagnosis::Alias> const& aliases);

/// Fails if an alias is malformed or names no server. The import's `scenario_time` overrides `now`.
Expected<diagnosis::Estate> estate_of(formats::Import import, std::vector<diagnosis::Alias> const& aliases,
                                      UtcTime now, std::set<std::string> const& live_servers = {},
                                      Profile const& profile = {});

/// A single export is imported as `(local)`. Replaces the name that it reports by that one, in
/// `[SERVER/]DATABASE`.
std::string imported_origin(diagnosis::Estate const& estate, std::string const& origin);

/// A standby copy is normally unreadable, and a server with only such copies needs no endpoint. Lowers the
/// warnings about those rows to notes.
std::vector<formats::Reported> excusing_standbys(diagnosis::Estate const& estate,
                                                 std::vector<formats::Reported> reported);

}  // namespace ssbroute::api

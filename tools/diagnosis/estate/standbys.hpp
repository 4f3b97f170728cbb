// Standbys: mirrors, availability replicas other than the primary, and log-shipping copies.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/estate/destinations.hpp"

namespace ssbroute::diagnosis {

/// A standby copy is read-only or restoring, and has the identifier of a recovered database on another
/// server.
void mark_standby_copies(std::vector<Server>& servers);

/// The primary, principal or recovered copy; nullptr if it was not given. An enabled one is preferred.
Site const* active_copy_of(Estate const& estate, Site const& standby);

/// The standbys on a server that may be the addressee.
std::vector<Site> standbys_for(Estate const& estate, ServerId server, Addressee const& addressee);

/// Whether the replica is RESOLVING, and no given replica is the primary.
bool lacks_primary(Estate const& estate, Site const& standby);

/// "a secondary replica"
std::string_view standby_role(Estate const& estate, Site const& standby);

/// Names the active copy, or asks for its export.
std::string active_copy_sentence(Estate const& estate, Site const& standby);

}  // namespace ssbroute::diagnosis

// Databases that can be mistaken for each other: replicas, restored copies, and those whose contents are
// unknown.
#pragma once

#include <string>

#include "diagnosis/estate/destinations.hpp"
#include "diagnosis/estate/estate.hpp"

namespace ssbroute::diagnosis {

/// Whether `candidate` is the original itself, or one of its standbys.
bool is_same_database(Estate const& estate, Site const& original, Site const& candidate);

/// Whether the database is disabled beside an enabled one with its identifier, so that it cannot be enabled.
bool is_dormant_copy(Estate const& estate, Site const& site);

/// Another database that has this one's identifier, as after a restore; nullptr if there is none. An enabled
/// one is preferred, and a dormant copy does not count.
Site const* duplicate_of(Estate const& estate, Site const& site);

/// Whether an export lists the database but not its services, so that it may have any service. A standby
/// does not count if its active replica was given.
bool has_unknown_services(Estate const& estate, Site const& site);

/// Whether the database could be the addressee if it were online and enabled.
bool may_receive(Estate const& estate, Site const& site, Addressee const& addressee);

/// Whether the identifier belongs to given databases, and all of them lack the service. A database whose
/// services are unknown or in doubt may have it, and every database has the built-in services.
bool has_wrong_identifier(Estate const& estate, Addressee const& addressee);

/// Whether a given database has the service, or may have it because its services are unknown or in doubt.
bool may_any_database_have(Estate const& estate, ServiceName const& service);

/// Whether the database is known to have another broker identifier than the addressee.
bool has_other_identifier(Estate const& estate, Site const& site, Addressee const& addressee);

/// "database Parts on sql02"; without the server if the estate has only one.
std::string site_name(Estate const& estate, Site const& site);

}  // namespace ssbroute::diagnosis

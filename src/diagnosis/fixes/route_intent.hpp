// Where the routes of a database are meant to lead, whether or not they work. An expired route, a misspelled
// name or a stale identifier still shows which two databases belong together.
#pragma once

#include <cstdint>
#include <optional>

#include "diagnosis/estate/estate.hpp"

namespace ssbroute::diagnosis {

/// In order of precedence among the routes for one service.
enum class Lead : std::uint8_t {
    nowhere,    ///< there is no route, or it ends at a given server that has nothing like the database
    elsewhere,  ///< to another database, or to a host that was not given
    there,
};

struct RouteIntent {
    Lead lead = Lead::nowhere;
    /// The route that is the evidence, and the database that has this route. Not set for `nowhere`.
    Route const* route = nullptr;
    Site table = {};
    /// A route on the path has the database's broker identifier.
    bool names_database = false;
};

/// Whether the routes of `from` are meant to take messages for the service to `to`, directly or through
/// forwarders.
RouteIntent route_intent(Estate const& estate, Site const& from, ServiceName const& service, Site const& to);

/// The same for the return direction. If the sending service is not known, any service of the sender counts.
RouteIntent return_intent(Estate const& estate, Site const& receiver,
                          std::optional<ServiceName> const& from_service, Site const& sender);

}  // namespace ssbroute::diagnosis

// Ranks the routes that a router may have used for a wrong outcome, which never names its route.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "conformance/verdicts/permitted_paths.hpp"

namespace ssbroute::conformance {

/// How a route relates to a service, in ascending order. Letter case is ignored. Two names are similar if one
/// starts or ends with the other.
enum class Relevance : std::uint8_t { other_service, similar_service, any_service, this_service };
Relevance relevance_of(Route const& route, ServiceName const& service);

/// How well a route reproduces an outcome, in ascending order.
enum class Agreement : std::uint8_t { none, partial, exact, exact_with_mirror };

/// What an outcome reveals about the route behind it.
struct RouteClues {
    /// The service and identifier that a correct router looks up.
    ServiceName service;
    std::optional<BrokerIdentifier> identifier;
    std::function<Agreement(TableRoute)> agreement;
    /// The only table that can yield this kind of outcome, or nullptr.
    Database const* table = nullptr;
};

/// What a router must get wrong to report the outcome with a route. This only ranks and groups suspects. The
/// reasons that users see come from the oracle.
struct RequiredMistakes {
    bool table = false;
    bool expiry = false;
    bool service_name = false;
    bool identifier = false;
    /// The route fits the message, but another one comes first.
    bool precedence = false;
    /// The outcome is not the one that the route yields.
    bool outcome = false;

    friend bool operator==(RequiredMistakes const&, RequiredMistakes const&) = default;
};

struct Suspect {
    TableRoute row = {};
    /// The route is in a searched table, and is a catch-all route or names the service in any letter case.
    bool is_in_scope = false;
    /// A permitted path chooses the route.
    bool is_permitted = false;
    Agreement agreement = Agreement::none;
    RequiredMistakes mistakes = {};
};

/// The most likely route, followed by all that explain the outcome equally well. Empty if no route agrees.
/// The ranks are:
///  1. A route with both the reported address and the reported mirror address.
///  2. The searched table's catch-all routes and its routes for this service, in any letter case.
///  3. Such routes in other tables, and routes for a similar service name.
///  4. Routes for other services. These are never blamed for a delivery or a route request.
/// Within a rank, a route that gives exactly the reported outcome comes first. Any route that needs no more
/// mistakes is a suspect too: a router may have lost a mirror address, or used an expired route that has
/// none.
std::vector<Suspect> suspects_of(PermittedPaths const& paths, RouteClues const& clues);

}  // namespace ssbroute::conformance

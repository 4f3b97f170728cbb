// Works back from a router's wrong outcome to the route or database that it used, and the rule against it.
#pragma once

#include <cstdint>
#include <string>

#include "conformance/verdicts/permitted_paths.hpp"

namespace ssbroute::conformance {

/// How a route relates to the message's service, in ascending order. Letter case is ignored.
enum class Relevance : std::uint8_t { other_service, any_service, this_service };
Relevance relevance_of(Route const& route, Message const& message);

/// The route's name, and its table unless that is the only one that is searched.
std::string route_label(PermittedPaths const& paths, TableRoute one);

struct WrongOutcome {
    /// One line. Empty for a plain delay or a drop, which points to no route.
    std::string sentence = {};
    /// The route that the sentence is about, if any.
    Route const* route = nullptr;
    /// The permitted path that is closest to what the router did.
    Way way = {};
};

/// Requires that none of the paths ends in `outcome`.
WrongOutcome explain_wrong_outcome(PermittedPaths& paths, Outcome const& outcome);

}  // namespace ssbroute::conformance

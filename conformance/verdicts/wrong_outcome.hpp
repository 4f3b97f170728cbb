// Works back from a router's wrong outcome to the route or database that it used, and the rule against it.
#pragma once

#include <string>
#include <vector>

#include "conformance/verdicts/permitted_paths.hpp"

namespace ssbroute::conformance {

/// The route's name, and its table unless that is the only one that is searched.
std::string route_label(PermittedPaths const& paths, TableRoute one);

struct WrongOutcome {
    /// One line. Empty for a plain delay or a drop, which points to no route.
    std::string sentence = {};
    /// The routes for which the sentence gives a reason, the most likely first.
    std::vector<Route const*> routes = {};
    /// The permitted path that is closest to what the router did.
    Way way = {};
};

/// Requires that none of the paths ends in `outcome`.
WrongOutcome explain_wrong_outcome(PermittedPaths& paths, Outcome const& outcome);

}  // namespace ssbroute::conformance

// Why a message does not go by the route that was expected.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/scenario.hpp"
#include "routing/rule.hpp"

namespace ssbroute::diagnosis {

/// Why a route is not taken.
struct Reason {
    /// The database of its table; empty: there is no such route.
    std::string database;
    std::string route;
    /// The rule that put it out of the running.
    std::optional<Rule> rule;
    std::string words;
};

/// A route that may have been meant.
struct AlikeRoute {
    std::string database;
    std::string route;
    std::string words;
};

/// What is to be said of a route by name.
struct ExpectedRoute {
    /// The outcomes that are permitted and reached by this route; none: it is not taken.
    std::vector<std::string> taken_for;
    /// Why not, on the ways that do not take it.
    std::vector<Reason> reasons;
    /// Where there is no route of this name: routes with a name like it, or for a service of this name.
    std::vector<AlikeRoute> alike;
};

ExpectedRoute expected_route(Scenario const& scenario, std::string_view name);

}  // namespace ssbroute::diagnosis

// What happens to a route across all the paths that a profile permits, whatever is picked along them.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "oracle/explanation.hpp"

namespace ssbroute::conformance {

struct TableRoute {
    Database const* table = nullptr;
    Route const* route = nullptr;
};

/// A path, and a position in its trace.
struct PathStep {
    Way way = {};
    std::size_t step = 0;
};

struct TracedPath {
    Outcome outcome;
    std::vector<TraceStep> steps;
};

struct Exclusion {
    /// The path on which the route gets furthest.
    Way way;
    WhyNot reason;
};

class PermittedPaths {
public:
    PermittedPaths(Scenario const& decided, Profile const& answers);

    /// A copy of the scenario with its rows sorted by name, so that no result depends on their order.
    [[nodiscard]] Scenario const& scenario() const { return process_.scenario(); }
    [[nodiscard]] Profile const& profile() const { return profile_; }
    /// The tables that any path searches, in order.
    [[nodiscard]] std::vector<Database const*> const& searched_tables() const { return searched_; }
    [[nodiscard]] bool searches(Database const& table) const { return searching(table) != nullptr; }
    /// A step that puts this table in scope, or nullptr.
    [[nodiscard]] PathStep const* searching(Database const& table) const;
    /// Whether EXPIRY-1 removes this route from a searched table.
    [[nodiscard]] bool has_expired(Route const& route) const { return expired_.contains(&route); }
    /// A step that chooses this route of the scenario or an interchangeable copy of it, or nullptr.
    [[nodiscard]] PathStep const* choosing(Route const& route) const;
    /// A path that tries to deliver in this instance, if there is one.
    [[nodiscard]] std::optional<Way> const& locating() const { return locating_; }

    /// An empty way takes the first alternative of every pick.
    TracedPath traced(Way const& way);
    /// The oracle's reason against a route. Requires that its table is searched and no path chooses it.
    Exclusion exclusion(TableRoute one);

private:
    RoutingProcess process_;
    Profile profile_;
    std::vector<Database const*> searched_;
    std::map<Database const*, PathStep> searches_;
    std::set<Route const*> expired_;
    std::map<Route const*, PathStep> chosen_;
    std::optional<Way> locating_;
};

}  // namespace ssbroute::conformance

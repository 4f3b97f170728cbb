// Whether fixes break anything that worked.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "diagnosis/fixes/apply.hpp"
#include "diagnosis/walk/walk.hpp"

namespace ssbroute::diagnosis {

/// The databases that a walk reaches, and the addresses at which it leaves the given servers.
struct Arrivals {
    explicit Arrivals(Walk const& walk);

    std::set<Site> sites;
    std::set<Address> exits;

    friend bool operator==(Arrivals const&, Arrivals const&) = default;
};

struct Harm {
    std::string sentence;
    /// Set if the fixes only open another path, which is blocked further on. Fixing that path removes the
    /// harm. Without a sending service, only the outward leg is meant.
    std::optional<Conversation> exposed = {};
};

/// Finds a message that arrived before the fixes and no longer arrives in the same database. Covers the
/// known conversations, and messages from any database to any service and broker identifier of the estate.
/// The fixes must have passed check_dba_decision, so each of their routes has a service name.
/// A known conversation that arrives on every path in `given` must not gain a destination either.
std::optional<Harm> find_harm(Estate const& given, Estate const& before, Estate const& after,
                              std::vector<PlannedFix> const& fixes);

}  // namespace ssbroute::diagnosis

// Whether fixes break anything that worked.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "diagnosis/fixes/apply.hpp"

namespace ssbroute::diagnosis {

struct Harm {
    std::string sentence;
    /// Set if the fixes only open another path, which is blocked further on. Fixing that path removes the
    /// harm. Without a sending service, only the outward leg is meant.
    std::optional<Conversation> exposed = {};
};

/// Finds a message that arrived before the fixes and no longer arrives in the same database. Covers the
/// known conversations, and messages from any database to any service and broker identifier of the estate.
std::optional<Harm> find_harm(Estate const& before, Estate const& after,
                              std::vector<PlannedFix> const& fixes);

}  // namespace ssbroute::diagnosis

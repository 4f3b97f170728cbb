// The planner's state for one conversation.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/planner/planner.hpp"
#include "diagnosis/walk/round_trip.hpp"

namespace ssbroute::diagnosis {

inline constexpr auto leaves_trip_blocked = "This alone does not complete the round trip.";

struct FoundCause {
    Diagnostic cause;
    /// The objection to its fix alone.
    std::optional<Objection> objection;
    /// The database that the fix would connect the sender with.
    std::optional<Site> target;
};

/// A conversation that must work together with the one that is being fixed.
struct RelatedConversation {
    Conversation conversation;
    /// Tells the user why its causes are reported.
    std::string_view note;
    /// The problem_key of each cause that was found on it.
    std::set<std::string> problems = {};

    /// Without a sending service, only its outward walk counts.
    [[nodiscard]] RoundTrip trip(Estate const& estate, Limits const& limits) const {
        auto found = round_trip(estate, conversation, limits);
        if (!conversation.from_service) found.walks.erase(found.walks.begin() + 1, found.walks.end());
        return found;
    }
};

/// A conversation to fix.
struct Task {
    Conversation conversation;
    /// The caller's conversation that it belongs to.
    std::size_t conversation_index = 0;
    std::vector<FoundCause> causes = {};
    /// The index of each cause, by problem_key.
    std::map<std::string, std::size_t> positions = {};
    std::map<std::string, RelatedConversation> related = {};
    /// The effect_key of each fix whose own address blocked the conversation again, and that address.
    std::map<std::string, Address> futile_fixes = {};
    /// Why its fixes were last rejected.
    Objection objection = {Condition::effective, leaves_trip_blocked};

    /// Replaces an earlier report of the same problem.
    void record(FoundCause one) {
        auto const [known, is_new] = positions.try_emplace(problem_key(one.cause), causes.size());
        (is_new ? causes.emplace_back() : causes[known->second]) = std::move(one);
    }

    /// Returns whether the conversation is new.
    bool add_related(RelatedConversation const& other) {
        return related.emplace(conversation_key(other.conversation), other).second;
    }
};

/// Indexes of tasks.
using Batch = std::vector<std::size_t>;

}  // namespace ssbroute::diagnosis

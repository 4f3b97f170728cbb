// A fix can unblock other conversations than its own. Checks that each of them also reaches its intended
// database.
#pragma once

#include <optional>
#include <vector>

#include "diagnosis/fixes/apply.hpp"
#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/walk/round_trip.hpp"

namespace ssbroute::diagnosis {

/// Objects unless the conversation's trip in the fixed estate is free of doubt, and its links are
/// established.
std::optional<Objection> confirm_trip(Estate const& given, Estate const& fixed,
                                      Conversation const& conversation, RoundTrip const& trip);

class UnblockedConversations {
public:
    /// The estate must outlive this object.
    explicit UnblockedConversations(Estate const& given) : given_(given) {}

    /// Checks every blocked conversation that gets further in `after` than in `before`. That includes those
    /// that only a route implies.
    std::optional<Objection> check(Estate const& before, Estate const& after,
                                   std::vector<PlannedFix> const& fixes);

private:
    std::vector<Conversation> const& blocked_conversations();

    Estate const& given_;
    std::optional<std::vector<Conversation>> blocked_;
};

}  // namespace ssbroute::diagnosis

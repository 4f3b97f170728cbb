// A fix can release more messages than those that it was proposed for. Their links must be meant too.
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

class ReleasedMessages {
public:
    /// The estate must outlive this object.
    explicit ReleasedMessages(Estate const& given) : given_(given) {}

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

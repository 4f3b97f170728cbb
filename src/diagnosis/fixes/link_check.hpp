// Checks that the messages that a fix releases reach the database that they are meant for.
#pragma once

#include <optional>
#include <vector>

#include "diagnosis/fixes/apply.hpp"
#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/fixes/trip_check.hpp"
#include "diagnosis/walk/round_trip.hpp"

namespace ssbroute::diagnosis {

/// All evidence comes from the estate as it was given, so that one fix never vouches for another.
class LinkCheck {
public:
    /// The estate must outlive the check.
    explicit LinkCheck(Estate const& given);

    /// Checks the round trip that a conversation has in the fixed estate.
    [[nodiscard]] std::optional<Objection> check(Estate const& fixed, Conversation const& conversation,
                                                 RoundTrip const& trip) const;

    /// Looks only for evidence against the trip. This suits a conversation that may not exist.
    [[nodiscard]] std::optional<Objection> contradict(Conversation const& conversation,
                                                      RoundTrip const& trip) const;

    /// Checks every blocked conversation that gets further in `after` than in `before`. That includes those
    /// that only a route implies.
    std::optional<Objection> check_released(Estate const& before, Estate const& after,
                                            std::vector<PlannedFix> const& fixes);

private:
    std::vector<Conversation> const& blocked_conversations();

    Estate const& given_;
    UnlistedServices unlisted_;
    std::optional<std::vector<Conversation>> blocked_;
};

}  // namespace ssbroute::diagnosis

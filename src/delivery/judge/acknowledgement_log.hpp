// The acknowledgements that one database has sent to one side of a conversation.
#pragma once

#include <compare>
#include <cstddef>
#include <map>

#include "delivery/timeline/timeline.hpp"

namespace ssbroute::delivery::judge {

/// When a step happened. Its number in the history, from 1, orders the steps of one instant.
struct LogPosition {
    UtcTime at = never();
    /// 0 for a step that was not logged.
    std::size_t step = 0;

    friend auto operator<=>(LogPosition const&, LogPosition const&) = default;
};

/// In each function, `received` is when a message reached the database.
class AcknowledgementLog {
public:
    void record_departure(LogPosition left);
    /// Records that an acknowledgement reached the sender, and was neither refused nor ignored.
    void record_arrival(LogPosition left, UtcTime at);

    /// Whether an acknowledgement covers the message, and arrived between `since` and `until`.
    [[nodiscard]] bool covers(LogPosition received, UtcTime since, UtcTime until) const;
    /// Whether an acknowledgement that left by `deadline` may have replaced the message's own.
    /// `acknowledged` is when the sender logged the message as acknowledged, or `never`.
    [[nodiscard]] bool may_replace(LogPosition received, UtcTime deadline, UtcTime acknowledged) const;

private:
    struct Departure {
        std::size_t step;
        UtcTime arrived;
    };

    /// The last departure of each instant.
    std::map<UtcTime, Departure> departures_;
    /// For each instant at which acknowledgements arrived, when the newest of them had left.
    std::map<UtcTime, LogPosition> arrivals_;
};

}  // namespace ssbroute::delivery::judge

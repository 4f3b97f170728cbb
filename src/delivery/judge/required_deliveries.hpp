// When a message must have been delivered: "Required deliveries" in spec/histories.md.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "delivery/judge/participants.hpp"

namespace ssbroute::delivery::judge {

/// Only the first undelivered message of a side can be required, because the others wait for it.
struct RequiredDeliveries {
    Context const& context;
    Level level;
    DeliveryLog const& log;
    Participants& participants;

    /// Rejects a delivery that comes after its deadline.
    [[nodiscard]] std::optional<Violation> check_lateness(MessageKey key, UtcTime at) const;
    [[nodiscard]] std::optional<Violation> missing_delivery(std::size_t conversation, SentBy side) const;
    /// As in `Validator`.
    [[nodiscard]] UtcTime deadline(MessageKey key) const;
    [[nodiscard]] std::optional<std::string_view> unexplained_loss(MessageKey key) const;
};

}  // namespace ssbroute::delivery::judge

// How often a message is forwarded, and how long it lives.
#pragma once

#include <cstdint>
#include <optional>

#include "delivery/rules/parameters.hpp"
#include "delivery/rules/reading_over_time.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::delivery {

/// What becomes of a message that a forwarder is to pass on.
enum class PassingOn : std::uint8_t {
    passed_on,
    /// It has been forwarded as often as it may be.
    discarded_for_its_count,
    /// It has been forwarded as often as it may be, and only its lifetime ends it.
    goes_round,
};

/// How often a copy has been forwarded.
using ForwardingCount = std::uint32_t;

PassingOn loop_2(ForwardingCount& count, Parameters const& parameters, ForwardLimit reading);
bool exceeds_lifetime(UtcTime now, std::optional<UtcTime> const& lives_until);
bool is_past_lifetime(UtcTime now, std::optional<UtcTime> const& lives_until);

}  // namespace ssbroute::delivery

// How much a permitted history shows about the delivery of its messages.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "model/utc_time.hpp"

namespace ssbroute::delivery {

/// The timeline ends before the delivery or the acknowledgement of a message can be required.
struct EarlyEnd {
    /// The first such message.
    std::string message;
    /// Late enough for every acknowledgement, and for the first undelivered message of every side.
    UtcTime record_until;
    /// The message lacks only its acknowledgement.
    bool is_delivered = false;
};

/// A message is undelivered although a path to its receiver was open, but no rule requires its delivery.
struct UnexplainedLoss {
    std::string message;
    /// Why it is not required: a clause in lower case, without a period.
    std::string_view reason;
};

struct Coverage {
    std::uint64_t sent = 0;
    std::uint64_t undelivered = 0;
    std::optional<EarlyEnd> early_end = std::nullopt;
    /// The first one, unless the timeline ends too early.
    std::optional<UnexplainedLoss> unexplained = std::nullopt;
};

namespace judge {

class Validator;

/// The validator must have finished without a violation.
Coverage coverage_of(Validator& validator);

}  // namespace judge
}  // namespace ssbroute::delivery

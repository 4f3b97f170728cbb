// The interface that the two levels of the judge share.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "delivery/judge/chronology.hpp"
#include "delivery/timeline/observation.hpp"

namespace ssbroute::delivery::judge {

/// A wrong or missing step. The members are those of `Check`.
struct Violation {
    std::vector<std::string_view> rules;
    std::string reason;
    std::vector<Observation> instead = {};
    bool lacks_copy = false;
};

/// Rejects a step whose message or instance is unknown, or that comes before its message is sent.
std::optional<Violation> check_names(Chronology const& chronology, Observation const& step,
                                     std::optional<MessageKey> message,
                                     std::optional<InstanceNumber> instance);

struct Delivery {
    MessageKey message;
    Incarnation database;
    UtcTime at;
};

class Validator {
public:
    Validator() = default;
    Validator(Validator const&) = delete;
    Validator& operator=(Validator const&) = delete;
    virtual ~Validator() = default;

    /// Records the step, unless it is forbidden or late.
    virtual std::optional<Violation> accept(Observation const& step) = 0;
    /// Finds a required step that the history lacks.
    virtual std::optional<Violation> finish() = 0;

    // These queries describe a history that has finished without a violation.
    [[nodiscard]] virtual Chronology const& chronology() const = 0;
    /// Sorted by message.
    [[nodiscard]] virtual std::vector<Delivery> deliveries() const = 0;
    /// Whether the history shows that a target's `send` event took effect.
    virtual bool is_reply_sent(std::size_t event) = 0;
    /// When the loss of a side's first undelivered message becomes a violation, or `never`.
    virtual UtcTime delivery_deadline(MessageKey key) = 0;
};

}  // namespace ssbroute::delivery::judge

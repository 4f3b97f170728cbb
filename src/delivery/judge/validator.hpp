// The interface that the two levels of the judge share.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "delivery/judge/chronology.hpp"
#include "delivery/judge/decisions.hpp"
#include "delivery/timeline/observation.hpp"

namespace ssbroute::delivery::judge {

/// A wrong or missing step. The members are those of `Check`.
struct Violation {
    std::vector<std::string_view> rules;
    std::string reason;
    std::vector<Observation> instead = {};
    bool lacks_copy = false;
    bool is_undecided = false;
};

/// Rejects a step whose message or instance is unknown, or that comes before its message is sent.
std::optional<Violation> check_names(Chronology const& chronology, Observation const& step,
                                     std::optional<MessageKey> message,
                                     std::optional<InstanceNumber> instance);

/// The steps of one conversation at one instance are listed in the order in which they happened.
class StepTimes {
public:
    /// Records the step's time, unless it is more than the tolerance before that of an earlier step.
    std::optional<Violation> accept(Chronology const& chronology, MessageKey message, InstanceNumber instance,
                                    UtcTime at);

private:
    // By conversation and instance.
    std::map<std::pair<std::size_t, InstanceNumber>, UtcTime> latest_;
};

struct Delivery {
    MessageKey message;
    Incarnation database;
    UtcTime at = never();
};

class Validator {
public:
    Validator() = default;
    Validator(Validator const&) = default;
    Validator& operator=(Validator const&) = delete;
    virtual ~Validator() = default;

    /// A validator that continues independently from the same state.
    [[nodiscard]] virtual std::unique_ptr<Validator> clone() const = 0;
    /// Records the step, unless it is forbidden or late.
    virtual std::optional<Violation> accept(Observation const& step) = 0;
    /// Finds a required step that the history lacks.
    virtual std::optional<Violation> finish() = 0;
    [[nodiscard]] virtual Decisions const& decisions() const = 0;

    // These queries describe a history that has finished without a violation.
    [[nodiscard]] virtual Chronology const& chronology() const = 0;
    /// Sorted by message.
    [[nodiscard]] virtual std::vector<Delivery> deliveries() const = 0;
    /// Whether a target's `send` event may have taken effect, by the history's steps or deliveries.
    virtual bool is_reply_sent(std::size_t event) = 0;
    /// When the loss of a side's first undelivered message becomes a violation, or `never`.
    virtual UtcTime delivery_deadline(MessageKey key) = 0;
    /// If some path was open long enough to deliver that message, why its delivery is not required.
    virtual std::optional<std::string_view> unexplained_loss(MessageKey key) = 0;
    /// The messages whose acknowledgement or release is missing but not yet due, with the deadline.
    [[nodiscard]] virtual std::map<MessageKey, UtcTime> steps_due_after_end() const { return {}; }
};

}  // namespace ssbroute::delivery::judge

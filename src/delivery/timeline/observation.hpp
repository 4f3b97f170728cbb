// What can be observed of a network.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "delivery/rules/rule_over_time.hpp"
#include "model/utc_time.hpp"
#include "oracle/explanation.hpp"
#include "routing/rule.hpp"

namespace ssbroute::delivery {

/// What is on its way: a message, its acknowledgement, or the error that a forwarder returned for it.
enum class Part : std::uint8_t { message, acknowledgement, error };

enum class ObservationKind : std::uint8_t {
    // Where a message goes.
    send,
    forward,
    deliver,
    /// Delivered again, where it had been delivered.
    duplicate,
    delay,
    drop,
    /// LOOP-2.
    discard,
    /// LOOP-2, if only its lifetime ends the message.
    go_round,
    unreachable,
    /// Delivered to a database that the conversation has nothing to do with.
    stray,
    /// ORDER-1: it waits at its database for an earlier message.
    hold,
    // What is asked.
    request_route,
    claims,
    denies,
    no_answer,
    // What becomes of the conversation.
    pin,
    acknowledge,
    refuse,
    ignore,
    error,
    expire,
};

/// The word for it, and the member that its object is told under; empty: it has no object.
struct ObservationKindEntry {
    ObservationKind kind;
    std::string_view word;
    std::string_view object;
};

inline constexpr ObservationKindEntry observation_kinds[] = {
    {ObservationKind::send, "send", "address"},
    {ObservationKind::forward, "forward", "address"},
    {ObservationKind::deliver, "deliver", "database"},
    {ObservationKind::duplicate, "duplicate", "database"},
    {ObservationKind::delay, "delay", ""},
    {ObservationKind::drop, "drop", ""},
    {ObservationKind::discard, "discard", "because"},
    {ObservationKind::go_round, "go-round", ""},
    {ObservationKind::unreachable, "unreachable", "address"},
    {ObservationKind::stray, "stray", "database"},
    {ObservationKind::hold, "hold", "database"},
    {ObservationKind::request_route, "request-route", "service"},
    {ObservationKind::claims, "claims", "address"},
    {ObservationKind::denies, "denies", "address"},
    {ObservationKind::no_answer, "no-answer", "address"},
    {ObservationKind::pin, "pin", "identifier"},
    {ObservationKind::acknowledge, "acknowledge", ""},
    {ObservationKind::refuse, "refuse", "identifier"},
    {ObservationKind::ignore, "ignore", "identifier"},
    {ObservationKind::error, "error", ""},
    {ObservationKind::expire, "expire", ""},
};
constexpr ObservationKindEntry const& entry(ObservationKind kind) {
    return observation_kinds[static_cast<std::size_t>(kind)];
}

/// One thing that happened. Two are equal when nobody can tell them apart: rules and reasons do not count.
struct Observation {
    UtcTime at;
    std::string instance;
    std::string message;
    Part part = Part::message;
    ObservationKind kind = ObservationKind::delay;
    /// In the spelling that equal addresses and identifiers share.
    std::string object = {};

    /// The object as it was spelled; empty: just so.
    std::string spelled = {};
    /// The database whose table decided; empty: none did.
    std::string table = {};
    RuleSet rules = {};
    RuleOverTimeSet rules_over_time = {};
    /// When what waits is tried again.
    std::optional<UtcTime> again_at = std::nullopt;
    /// What is seen in sys.transmission_queue meanwhile.
    std::optional<TransmissionStatus> status = std::nullopt;
    /// How many events of the timeline had happened before.
    std::size_t events = 0;
    /// Why the attempt failed, in words. Set only with Statuses::explained.
    std::string reason = {};

    friend bool operator==(Observation const& a, Observation const& b) {
        return a.at == b.at && a.kind == b.kind && a.part == b.part && a.message == b.message &&
               a.instance == b.instance && a.object == b.object;
    }
};

/// Whether the sender accepts an acknowledgement in this step.
inline bool confirms_delivery(Observation const& step) {
    return step.kind == ObservationKind::pin || step.kind == ObservationKind::acknowledge;
}

/// What is shown of its object.
inline std::string const& shown_object(Observation const& one) {
    return one.spelled.empty() ? one.object : one.spelled;
}

/// What happened, in order.
using History = std::vector<Observation>;

/// A message that its sender or a forwarder still has to pass on when the timeline ends.
struct QueuedMessage {
    /// Nothing if it waits for a route request, or if its lifetime ends first.
    std::optional<UtcTime> next_retry = std::nullopt;
    /// The sender's instance, if it is down.
    std::optional<std::string> stopped_sender = std::nullopt;
    /// The latest attempts that the history omits as repetitions. Their reasons can be new.
    History omitted_steps = {};
};
/// By message id.
using Backlog = std::map<std::string, QueuedMessage>;

}  // namespace ssbroute::delivery

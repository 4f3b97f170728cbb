// The count, age and destination of the messages in a transmission queue.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "diagnosis/walk/path.hpp"

namespace ssbroute::diagnosis {

struct Waiting {
    /// In ascending order of concern.
    enum class State : std::uint8_t {
        copy,       ///< in the queue of a standby whose active database was given
        in_flight,  ///< young, and with no status or a temporary one
        delayed,
        unknown_age,
        backlog,
    };

    State state = State::unknown_age;
    std::uint64_t count = 0;
    /// When the oldest message was sent.
    std::optional<UtcTime> since = {};
    /// Its age. Empty if it was sent after the time that the age is measured from.
    std::optional<std::int64_t> seconds = {};
    /// False if the age is measured from the caller's time.
    bool has_export_time = false;

    /// Adds the count, and keeps the greater age and the state of more concern.
    void add(Waiting const& other);
};

std::string_view id(Waiting::State state);

/// Empty unless the conversation comes from a transmission queue.
std::optional<Waiting> waiting_of(Estate const& estate, Conversation const& conversation);

/// The count and the age in words. `service` may be empty.
std::string describe(Waiting const& waiting, std::string_view service = {});

/// A sentence that names the routes and addresses of the first hop, after a space. Empty if the message
/// does not use the network.
std::string destination_sentence(RoundTrip const& trip);

}  // namespace ssbroute::diagnosis

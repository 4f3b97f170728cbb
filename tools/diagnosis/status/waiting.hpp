// What a row of a transmission queue shows. Every command and every fix takes that from here.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "diagnosis/walk/path.hpp"

namespace ssbroute::diagnosis {

enum class Symptom : std::uint8_t {
    none,   ///< in flight, a standby's copy, or exported without status and time
    ended,  ///< left over from an ended conversation, and not routed again
    // Evidence against other dialogs:
    unknown,  ///< no failure is reported, but the messages are not known to be young
    backlog,  ///< old, and without a status
    failed_connection,
    rejected,  ///< ended with an error, and not known to be old
    other_failure,
};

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
    Symptom symptom = Symptom::none;
    std::uint64_t count = 0;
    /// When the oldest message was sent.
    std::optional<UtcTime> since = {};
    /// Its age. Empty if it was sent after the time that the age is measured from.
    std::optional<std::int64_t> seconds = {};
    /// False if the age is measured from the caller's time.
    bool has_export_time = false;
    /// Sentences about the messages among them that do not affect a new dialog. Only set for a question.
    std::string leftovers = {};

    /// Adds the count, and keeps the greater age and the state of more concern.
    void add(Waiting const& other);
};

std::string_view id(Waiting::State state);

/// Empty unless the conversation comes from a transmission queue.
std::optional<Waiting> waiting_of(Estate const& estate, Conversation const& conversation);

/// All messages that wait in the database of `asked` for its target service, except those for another broker
/// identifier than the one that it specifies. Empty if there are none.
std::optional<Waiting> waiting_for(Estate const& estate, Conversation const& asked);

/// Whether the oldest of these rejected messages is a leftover, and the export does not date the newest.
bool may_still_be_rejected(Estate const& estate, Conversation const& conversation);

/// For a new dialog that arrives: why those of these messages that are stuck with an unclaimed broker
/// identifier do not count, after a space. Empty if there are none.
std::string unclaimed_identifier_sentence(Estate const& estate, Conversation const& asked);

/// Whether the transmission queues of every server were exported, could be read, and are empty.
bool are_queues_empty(Estate const& estate);

/// `none` unless the conversation comes from a transmission queue.
inline Symptom symptom_of(Estate const& estate, Conversation const& conversation) {
    return waiting_of(estate, conversation).value_or(Waiting()).symptom;
}

/// Whether SQL Server would send the messages after a fix.
inline bool can_be_released(Symptom symptom) {
    return symptom != Symptom::ended && symptom != Symptom::rejected;
}

/// Whether a fault on the trip accounts for the symptom.
bool is_explained_by(Symptom symptom, RoundTrip const& trip);

/// The count and the age in words. `service` may be empty.
std::string describe(Waiting const& waiting, std::string_view service = {});

/// A sentence that names the routes and addresses of the first hop, after a space. Empty if the message
/// does not use the network.
std::string destination_sentence(RoundTrip const& trip);

}  // namespace ssbroute::diagnosis

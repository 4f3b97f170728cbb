// What the waiting messages of a server say about its other messages to the same destination.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/estate/estate.hpp"
#include "diagnosis/status/waiting.hpp"
#include "diagnosis/walk/path.hpp"

namespace ssbroute::diagnosis {

class QueueEvidence {
public:
    struct Failure {
        Diagnostic warning;
        /// The routes block the waiting messages, so a message with a working path does not share their fate.
        bool is_explained = false;
        Symptom symptom = Symptom::unknown;
    };

    /// `current` differs from `given` in a preview. Both must outlive this object.
    QueueEvidence(Estate const& given, Estate const& current);

    /// A failure or delay of messages or replies with the same database, service, identifier and address,
    /// or a failed connection at any hop of the trip; nullptr if there is none.
    Failure const* against(RoundTrip const& trip);

private:
    // The address, the sending database, the target service and the broker identifier. A failed connection
    // has only the address.
    using Key = std::tuple<std::optional<Address>, std::string, std::string, std::string>;
    struct Queues {
        std::vector<Conversation const*> unexamined = {};
        std::map<std::pair<Key, SentBy>, Failure> failures = {};
    };

    [[nodiscard]] Key destination(Walk const& walk, Hop const& hop) const;
    void examine(Conversation const& waiting, Queues& queues) const;
    [[nodiscard]] Diagnostic warning_about(Conversation const& waiting, Symptom symptom,
                                           RoundTrip const& trip) const;

    Estate const& given_;
    Estate const& current_;
    std::map<ServerId, Queues> queues_;
};

}  // namespace ssbroute::diagnosis

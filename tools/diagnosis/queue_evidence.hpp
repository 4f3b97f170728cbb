// What the waiting messages of a server say about its other messages to the same destination.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/estate/estate.hpp"
#include "diagnosis/preview.hpp"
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

    /// The estate must outlive this object.
    explicit QueueEvidence(Estate const& estate);

    /// The strongest evidence on any server of the trip; nullptr if there is none. It is a failed connection
    /// to the next server, or a failure or delay of messages for the same next server, service and
    /// identifier. Those must wait in a database of the trip, or come from the same service without a known
    /// cause. Evidence that a preview sets aside adds to `assumptions` instead.
    Failure const* against(Conversation const& conversation, RoundTrip const& trip,
                           std::vector<Doubt>& assumptions);

    /// Adds the assumption under which scripts set waiting messages of the server aside, if they do.
    void add_preview_assumption(ServerId server, std::vector<Doubt>& assumptions) const;

private:
    // Where a hop leads: nowhere, to a given server under any of its names, or to another address.
    using Next = std::variant<std::monostate, ServerId, Address>;
    // The database in which messages wait, or the service that sent them.
    using Sender = std::variant<std::string, ServiceName>;
    // The strings are the target service and the broker identifier. A failed connection has only `Next`.
    using Key = std::tuple<Next, Sender, std::string, std::string>;
    struct Queues {
        std::vector<Conversation const*> unexamined = {};
        std::map<std::pair<Key, SentBy>, Failure> failures = {};
        std::set<std::pair<Key, SentBy>> set_aside = {};
    };

    static Next next_of(Hop const& hop);
    [[nodiscard]] std::string identifier_at(Walk const& walk, Hop const& hop) const;
    [[nodiscard]] std::vector<Key> keys_for(Walk const& walk, Hop const& hop,
                                            std::optional<ServiceName> const& from_service) const;
    void examine_old_connection(Estate const& baseline, Conversation const& waiting, Queues& queues) const;
    void examine(Conversation const& waiting, Queues& queues);
    [[nodiscard]] Diagnostic warning_about(Conversation const& waiting, Symptom symptom,
                                           RoundTrip const& trip) const;

    Estate const& estate_;
    std::map<ServerId, Doubt> preview_assumptions_;
    std::map<ServerId, Queues> queues_;
    FixedBaselines fixed_baselines_;
};

}  // namespace ssbroute::diagnosis

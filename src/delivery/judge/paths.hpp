// The databases that one side's messages can reach during a timeline.
#pragma once

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "delivery/judge/chronology.hpp"
#include "delivery/judge/decisions.hpp"

namespace ssbroute::delivery::judge {

/// What holds for one side's messages until the time `until`. Each other member is the phase from which its
/// condition stays false until then.
struct Guarantees {
    UtcTime until = never();
    /// An attempt may fail to deliver the message.
    std::size_t works_from = 0;
    /// The message may leave its sender and not be delivered.
    std::size_t lossless_from = 0;
    /// The message may pass through a forwarder.
    std::size_t never_forwarded_from = 0;
    /// The sender may drop the message, any instance may delay it, or the sender may deliver it itself.
    std::size_t never_dropped_from = 0;
    std::size_t never_delayed_from = 0;
    std::size_t never_local_from = 0;
    /// The sender may send the message to another instance.
    std::size_t never_remote_from = 0;

    /// The phase from which the path works without a forwarder.
    [[nodiscard]] std::size_t direct_from() const { return std::max(works_from, never_forwarded_from); }
};

/// Phases are given by their index in `Chronology::phases`.
struct Paths {
    struct Destination {
        InstanceNumber instance = 0;
        /// Pairs of the first phase of an arrival, and the latest phase in which such a message can have
        /// been sent. Both are in ascending order.
        std::vector<std::pair<std::size_t, std::size_t>> arrivals = {};
    };

    /// The first phase in which a message that is at its sender from phase `sent` on can be in the database.
    [[nodiscard]] std::optional<std::size_t> first_arrival(Incarnation database, std::size_t sent) const;
    [[nodiscard]] std::optional<std::size_t> first_blocked(std::size_t from) const;
    /// Whether the sender or a later instance may drop a message in phase `from` or later.
    [[nodiscard]] bool may_drop(std::size_t from) const;
    /// The first of `earlier` that ends after that time, or else `at_end`.
    [[nodiscard]] Guarantees const& period_after(UtcTime from) const;

    std::map<Incarnation, Destination> destinations;
    /// The phases that begin within the tolerance before a connection of the sender fails.
    std::set<std::size_t> connection_failures;
    /// The first and last phase of each stretch in which an attempt may fail to deliver the message.
    std::vector<std::pair<std::size_t, std::size_t>> blocked;
    /// The phase from which no instance that the message can have reached would drop it.
    std::size_t never_dropped_in_transit_from = 0;
    /// Whether LOOP-2 stops a copy on some path.
    bool meets_forward_limit = false;
    /// Until the timeline ends. Its `until` is `never`.
    Guarantees at_end;
    /// Until the end of each earlier period in which the path worked without a forwarder, for long enough to
    /// hold a deadline.
    std::vector<Guarantees> earlier;
};

struct PathQuery {
    DecisionInput sender;
    /// No message leaves after its end.
    Incarnation side;
    /// A reply or an acknowledgement counts as delivered only there.
    std::optional<DatabaseNumber> addressee = std::nullopt;
    /// If set, only these databases can pin the conversation, and only until they get a new identifier.
    std::optional<std::set<DatabaseNumber>> pinners = std::nullopt;
    /// If set, only this phase is searched, and only for destinations.
    std::optional<std::size_t> only_phase = std::nullopt;

    [[nodiscard]] auto members() const { return std::tie(only_phase, sender, side, addressee, pinners); }
    friend bool operator<(PathQuery const& one, PathQuery const& other) {
        return one.members() < other.members();
    }
};

/// Follows the sender's messages through every phase.
Paths find_paths(Context& context, PathQuery const& query);

}  // namespace ssbroute::delivery::judge

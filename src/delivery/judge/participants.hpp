// The targets that may take part in a conversation, and the paths between its sides.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <vector>

#include "delivery/judge/delivery_log.hpp"
#include "delivery/judge/paths.hpp"

namespace ssbroute::delivery::judge {

/// A database that the initiator's messages can reach.
struct Participant {
    Incarnation side;
    InstanceNumber instance = 0;
    /// When it can first take part in the conversation.
    UtcTime since = never();
};

/// The answers change as the log grows. The paths do not depend on it, and are cached.
class Participants {
public:
    Participants(Context& context, DeliveryLog const& log, std::map<PathQuery, Paths>& cache)
        : context_(context), time_(context.chronology), log_(log), cache_(cache) {}

    // Targets.
    /// Those that the initiator's messages can reach by that time.
    std::vector<Participant> targets(std::size_t conversation, UtcTime by = never());
    /// The targets that can affect the side's messages by that time.
    std::vector<Participant> parties(std::size_t conversation, SentBy side, UtcTime by = never());

    // Replies.
    /// The targets that may have sent the reply.
    std::vector<Participant> senders(MessageKey reply);
    /// The only party until the reply is sent, unless it is restored by then or the reply names another.
    std::optional<Participant> only_sender(MessageKey reply);
    /// Whether the reply's `send` event comes after the first delivery in the target.
    [[nodiscard]] bool follows_delivery(MessageKey reply, Participant target) const;
    /// When the history pins the conversation to another target than this sender of the reply, or `never`.
    [[nodiscard]] UtcTime pinned_elsewhere(MessageKey reply, Participant sender) const;
    /// The side's first message after `last` that was certainly sent. The search ends at `known`.
    std::optional<MessageKey> first_sent_after(std::size_t conversation, SentBy side,
                                               std::optional<MessageKey> last,
                                               std::optional<MessageKey> known = std::nullopt);

    // Paths.
    /// With a pin to any target that the timeline ever lets such a conversation reach.
    Paths const& outward_paths(std::size_t conversation) { return paths(outward(conversation)); }
    /// With a pin only to a target that can have received a message of this conversation.
    Paths const& pinned_paths(std::size_t conversation);
    Paths const& return_paths(std::size_t conversation, Participant target) {
        return paths(back(conversation, target));
    }
    Paths const& acknowledgement_paths(MessageKey key, Participant target);
    /// Whether the message evidently has a sender, from which a whole path leads to the database at that
    /// time. This holds for most deliveries. Unlike the other queries, it does not search the whole timeline.
    bool is_open_at(MessageKey key, Incarnation database, UtcTime at);

private:
    [[nodiscard]] PathQuery outward(std::size_t conversation) const;
    [[nodiscard]] PathQuery back(std::size_t conversation, Participant target) const;
    Paths const& paths(PathQuery const& query);
    [[nodiscard]] UtcTime first_receipt(std::size_t conversation, Participant target) const;
    [[nodiscard]] bool can_send(MessageKey reply, Incarnation target) const;

    Context& context_;
    Chronology const& time_;
    DeliveryLog const& log_;
    std::map<PathQuery, Paths>& cache_;
};

}  // namespace ssbroute::delivery::judge

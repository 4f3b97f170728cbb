// The copies in transit that each instance has kept, passed on, or discarded although it could pass them on.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "delivery/judge/validator.hpp"

namespace ssbroute::delivery::judge {

class ForwarderLog {
public:
    /// The instance keeps a message in transit waiting.
    void record_wait(InstanceNumber instance, UtcTime at);
    void record_forward(InstanceNumber instance, std::size_t conversation, UtcTime at);
    /// `instead` has the steps that would have passed the copy on.
    void record_discard(InstanceNumber instance, std::size_t conversation, UtcTime at,
                        std::vector<Observation> const& instead);

    [[nodiscard]] bool has_kept_message(InstanceNumber instance, UtcTime by) const;
    /// Needs the whole history, because the steps of different conversations can be listed in any order.
    [[nodiscard]] std::optional<Violation> missing_forward() const;

private:
    /// The `forward` steps of one second. Their order relative to a discard is known only within a
    /// conversation.
    struct Forwards {
        /// Nothing if there are several.
        std::optional<std::size_t> conversation = std::nullopt;
        bool follow_discard = false;
        bool precede_discard = false;
    };
    struct Forwarder {
        UtcTime first_wait = never();
        std::map<UtcTime, Forwards> forwards;
        std::set<std::pair<UtcTime, std::size_t>> discarded_conversations;
        std::map<UtcTime, std::vector<Observation>> discards;
    };

    std::map<InstanceNumber, Forwarder> forwarders_;
};

}  // namespace ssbroute::delivery::judge

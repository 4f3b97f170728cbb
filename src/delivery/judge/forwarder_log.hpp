// The copies that each forwarder has passed on, or has discarded although it could have passed them on.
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
    void record_forward(InstanceNumber instance, std::size_t conversation, UtcTime at);
    /// `instead` has the steps that would have passed the copy on.
    void record_discard(InstanceNumber instance, std::size_t conversation, UtcTime at,
                        std::vector<Observation> const& instead);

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
        std::map<UtcTime, Forwards> forwards;
        std::set<std::pair<UtcTime, std::size_t>> discarded_conversations;
        std::map<UtcTime, std::vector<Observation>> discards;
    };

    std::map<InstanceNumber, Forwarder> forwarders_;
};

}  // namespace ssbroute::delivery::judge

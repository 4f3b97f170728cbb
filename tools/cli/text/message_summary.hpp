// The summary after a simulated history: the result of each message.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <unordered_map>

#include "cli/text/output.hpp"
#include "delivery/timeline/observation.hpp"
#include "delivery/timeline/timeline.hpp"

namespace ssbroute::cli {

class MessageSummary {
public:
    /// Covers all conversations, unless `only` selects one.
    MessageSummary(delivery::Timeline const& timeline, std::optional<std::size_t> only)
        : timeline_(timeline), only_(only) {}

    void record(delivery::Observation const& step);
    /// Prints the messages in the order in which they were sent.
    void print(delivery::Backlog const& backlog, Output& output);

private:
    struct Progress {
        std::optional<UtcTime> delivered_at = std::nullopt;
        std::size_t duplicates = 0;
        bool is_acknowledged = false;
        /// The last step of the message or, after delivery, of its acknowledgement. On a mirrored route, one
        /// step for each partner. A step that ends the conversation is appended.
        delivery::History last_attempt = {};
    };

    [[nodiscard]] std::string text_of(std::string const& message, UtcTime sent_at,
                                      delivery::Backlog const& backlog);

    delivery::Timeline const& timeline_;
    std::optional<std::size_t> only_;
    std::unordered_map<std::string, Progress> progress_;
};

}  // namespace ssbroute::cli

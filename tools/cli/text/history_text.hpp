// Histories for people.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "cli/text/message_summary.hpp"
#include "cli/text/output.hpp"
#include "delivery/timeline/observation.hpp"
#include "delivery/timeline/timeline.hpp"

namespace ssbroute::cli {

/// When, where, what, by which table and rules, and what it waits for.
std::string observation_line(delivery::Observation const& one);
/// The same with the name of the message.
std::string message_line(delivery::Observation const& one);

/// Prints what happens as it happens, to messages and to the network, and in the end a summary.
class HistoryPrinter {
public:
    /// With `only` in the end just the messages of this conversation.
    HistoryPrinter(delivery::Timeline const& timeline, Output& output,
                   std::optional<std::size_t> only = std::nullopt)
        : timeline_(timeline), output_(output), summary_(timeline, only) {}

    void hear(delivery::Observation const& one);
    void finish(delivery::Backlog const& backlog);

private:
    void print_changes(std::size_t until);

    delivery::Timeline const& timeline_;
    Output& output_;
    MessageSummary summary_;
    std::size_t printed_ = 0;
};

}  // namespace ssbroute::cli

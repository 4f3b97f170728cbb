// Finds the timeline event that sends a message.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>

#include "delivery/timeline/timeline.hpp"

namespace ssbroute::delivery {

class MessageIndex {
public:
    explicit MessageIndex(Timeline const& timeline);

    /// The index of the event that sends the message, if any does.
    [[nodiscard]] std::optional<std::size_t> event(std::string const& message) const;
    [[nodiscard]] SendMessage const& send(std::size_t event) const {
        return std::get<SendMessage>(timeline_.events()[event].kind);
    }

private:
    Timeline const& timeline_;
    std::unordered_map<std::string, std::size_t> events_;
};

/// The number of a message in a `send` event with a count: 17 for `m-17`.
std::uint64_t number_in(std::string const& message);

}  // namespace ssbroute::delivery

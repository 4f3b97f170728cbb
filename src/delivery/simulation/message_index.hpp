// Which event of a timeline sends a message.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>

#include "delivery/simulation/timeline.hpp"

namespace ssbroute::delivery {

class MessageIndex {
public:
    explicit MessageIndex(Timeline const& timeline);

    /// The place of the event; nothing if none sends the message.
    [[nodiscard]] std::optional<std::size_t> event(std::string const& message) const;
    [[nodiscard]] SendMessage const& send(std::size_t event) const {
        return std::get<SendMessage>(timeline_.events()[event].kind);
    }

private:
    Timeline const& timeline_;
    std::unordered_map<std::string, std::size_t> events_;
};

/// 17 of `m-17`, the message of an event that sends so many.
std::uint64_t number_in(std::string const& message);

}  // namespace ssbroute::delivery

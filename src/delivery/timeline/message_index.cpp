#include "delivery/timeline/message_index.hpp"

#include <cstdlib>
#include <fmt/format.h>

namespace ssbroute::delivery {

std::uint64_t number_in(std::string const& message) {
    return std::strtoull(message.c_str() + message.rfind('-') + 1, nullptr, 10);
}

MessageIndex::MessageIndex(Timeline const& timeline) : timeline_(timeline) {
    auto const& events = timeline.events();
    for (std::size_t i = 0; i < events.size(); ++i)
        if (auto const* send = std::get_if<SendMessage>(&events[i].kind)) events_.emplace(send->message, i);
}

std::optional<std::size_t> MessageIndex::event(std::string const& message) const {
    auto const found = events_.find(message);
    if (found != events_.end() && !send(found->second).count) return found->second;
    auto const dash = message.rfind('-');
    if (dash == std::string::npos) return std::nullopt;
    auto const batch = events_.find(message.substr(0, dash));
    if (batch == events_.end() || !send(batch->second).count) return std::nullopt;
    auto const number = number_in(message);
    bool const is_in_batch = number >= 1 && number <= *send(batch->second).count &&
                             message == fmt::format("{}-{}", batch->first, number);
    return is_in_batch ? std::optional(batch->second) : std::nullopt;
}

}  // namespace ssbroute::delivery

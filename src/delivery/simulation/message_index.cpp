#include "delivery/simulation/message_index.hpp"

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
    auto const counted = events_.find(message.substr(0, dash));
    if (counted == events_.end() || !send(counted->second).count) return std::nullopt;
    auto const number = number_in(message);
    bool const is_one = number >= 1 && number <= *send(counted->second).count &&
                        message == fmt::format("{}-{}", counted->first, number);
    return is_one ? std::optional(counted->second) : std::nullopt;
}

}  // namespace ssbroute::delivery

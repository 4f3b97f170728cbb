#include "delivery/rules/order.hpp"

#include <utility>

namespace ssbroute::delivery {

// ORDER-1. The application receives each message of a conversation exactly once, and the messages from each
// side in the order they were sent.
Received order_1(bool is_repeated, bool is_earlier_missing) {
    if (is_repeated) return Received::again;
    return is_earlier_missing ? Received::held : Received::delivered;
}

// Part of ORDER-1. Sequence numbers show which messages are repeated or missing.
Received ReceivedMessages::receive(std::uint64_t number) {
    auto const result = order_1(has(number), has_ended_ || number > next_);
    if (result == Received::held) others_.insert(number);
    if (result == Received::delivered) ++next_;
    return result;
}

// Part of ORDER-1. A held message is delivered after its predecessor.
bool ReceivedMessages::deliver_next() {
    if (has_ended_ || others_.erase(next_) == 0) return false;
    ++next_;
    return true;
}

void ReceivedMessages::end(std::set<std::uint64_t> known) {
    next_ = 0;
    others_ = std::move(known);
    has_ended_ = true;
}

}  // namespace ssbroute::delivery

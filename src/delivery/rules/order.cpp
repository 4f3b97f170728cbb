#include "delivery/rules/order.hpp"

#include <utility>

namespace ssbroute::delivery {

// ORDER-1. The application receives each message of a conversation exactly once, and the messages from each
// side in the order they were sent.
Received ReceivedMessages::receive(std::uint64_t number) {
    if (has(number)) return Received::again;
    if (has_ended_ || number > next_) {
        others_.insert(number);
        return Received::held;
    }
    ++next_;
    return Received::delivered;
}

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

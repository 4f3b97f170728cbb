// Exactly-once, in-order delivery (ORDER-1).
#pragma once

#include <cstdint>
#include <set>

namespace ssbroute::delivery {

/// The result of a message's arrival in its destination database.
enum class Received : std::uint8_t {
    delivered,
    /// Held until an earlier message arrives.
    held,
    /// A duplicate.
    again,
};

Received order_1(bool is_repeated, bool is_earlier_missing);

/// The messages that one side of a conversation has received from the other. Sequence numbers start at 0.
class ReceivedMessages {
public:
    Received receive(std::uint64_t number);
    /// Delivers the next message if it is being held. Returns whether it was.
    bool deliver_next();

    /// The sequence number that is to be delivered next.
    [[nodiscard]] std::uint64_t next() const { return next_; }
    [[nodiscard]] bool has(std::uint64_t number) const { return number < next_ || others_.contains(number); }
    /// The sequence numbers received out of order.
    [[nodiscard]] std::set<std::uint64_t> const& others() const { return others_; }

    /// Ends delivery, because the next message will never arrive. `known` lists the received messages that
    /// may arrive again as duplicates.
    void end(std::set<std::uint64_t> known);
    [[nodiscard]] bool has_ended() const { return has_ended_; }
    /// Forgets a message that cannot arrive again.
    void forget(std::uint64_t number) { others_.erase(number); }

private:
    std::uint64_t next_ = 0;
    std::set<std::uint64_t> others_;
    bool has_ended_ = false;
};

}  // namespace ssbroute::delivery

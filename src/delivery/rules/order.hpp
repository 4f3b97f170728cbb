// In which order an application gets messages.
#pragma once

#include <cstdint>
#include <set>

namespace ssbroute::delivery {

/// What becomes of a message at the database that it is for.
enum class Received : std::uint8_t {
    delivered,
    /// An earlier one is missing: it is held back.
    held,
    /// It was here before.
    again,
};

/// The messages that one side of a conversation has got from the other, by their sequence numbers from 0.
class ReceivedMessages {
public:
    /// ORDER-1.
    Received receive(std::uint64_t number);
    /// Whether the next one has been held back; then it is delivered now.
    bool deliver_next();

    /// The sequence number that is to be delivered next.
    [[nodiscard]] std::uint64_t next() const { return next_; }
    [[nodiscard]] bool has(std::uint64_t number) const { return number < next_ || others_.contains(number); }
    /// Those that are here beside the ones before `next`.
    [[nodiscard]] std::set<std::uint64_t> const& others() const { return others_; }

    /// The next one will never come, so nothing is delivered any more. Only what can still arrive counts:
    /// `known` are the numbers of such messages that are here.
    void end(std::set<std::uint64_t> known);
    [[nodiscard]] bool has_ended() const { return has_ended_; }
    /// The message will not arrive any more.
    void forget(std::uint64_t number) { others_.erase(number); }

private:
    std::uint64_t next_ = 0;
    std::set<std::uint64_t> others_;
    bool has_ended_ = false;
};

}  // namespace ssbroute::delivery

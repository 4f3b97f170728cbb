#include "delivery/rules/acknowledgement.hpp"

namespace ssbroute::delivery {

// ACK-1. After the first acknowledgement from the target, the initiator's messages carry the broker
// identifier from that acknowledgement.
std::optional<BrokerIdentifier> ack_1(std::optional<BrokerIdentifier> const& specified,
                                      std::optional<BrokerIdentifier> const& from_first_acknowledgement) {
    return from_first_acknowledgement ? from_first_acknowledgement : specified;
}

// Part of ACK-1. Only the first identifier is kept. For another target's, see second-acknowledgement.
Acknowledged ConversationIdentifier::acknowledge(std::optional<BrokerIdentifier> const& by,
                                                 SecondAcknowledgement second) {
    if (!by || pinned_ == by) return Acknowledged::counts;
    if (!pinned_) {
        pinned_ = by;
        return Acknowledged::pins;
    }
    return second == SecondAcknowledgement::refused ? Acknowledged::refuses : Acknowledged::ignores;
}

void ConversationIdentifier::keep_picked(BrokerIdentifier const& picked) {
    if (!given_) given_ = picked;
}

}  // namespace ssbroute::delivery

#include "delivery/simulation/arrival.hpp"

#include <algorithm>

namespace ssbroute::delivery {
namespace {

// Delivers the held messages whose predecessors have now been delivered.
void deliver_held(Moment& now, Flight const& flight, std::string const& database,
                  std::pair<DatabaseNumber, Sender> const& stream) {
    auto& conversation = now.conversation(flight);
    auto& received = conversation.received.at(stream);
    while (received.deliver_next()) {
        auto const held = conversation.held.find({stream, received.next() - 1});
        Flight delivered{held->second};
        delivered.at = flight.at;
        conversation.held.erase(held);
        now.passes(RuleOverTime::order_1);
        now.tell(delivered, ObservationKind::deliver, database);
        now.release(delivered.message);
    }
}

void arrive_as_message(Moment& now, Flight const& flight, Participant const& place,
                       std::string const& database) {
    auto& message = now.message(flight);
    auto& conversation = now.conversation(flight);
    std::pair const stream(place.database, sender_of(message));
    if (conversation.received.try_emplace(stream).second && message.number > 0)
        now.end_stream_if_blocked(message.conversation, stream);
    auto const received = conversation.received.at(stream).receive(message.number);
    if (received != Received::delivered) now.passes(RuleOverTime::order_1);
    switch (received) {
        case Received::again: now.tell(flight, ObservationKind::duplicate, database); break;
        case Received::held:
            now.tell(flight, ObservationKind::hold, database);
            if (conversation.received.at(stream).has_ended()) break;
            conversation.held.emplace(std::pair(stream, message.number), flight.message);
            ++message.copies;
            break;
        case Received::delivered: now.tell(flight, ObservationKind::deliver, database); break;
    }
    if (received != Received::again) message.received_by.push_back(place);
    auto& targets = conversation.targets;
    if (message.sent_by == SentBy::initiator && !conversation.refused.contains(place.database) &&
        std::find(targets.begin(), targets.end(), place) == targets.end())
        targets.push_back(place);
    if (received == Received::delivered) deliver_held(now, flight, database, stream);
    if (now.parameters().acknowledgements == Acknowledgements::at_once)
        acknowledge(now, flight.message, place);
}

// ACK-1, second-acknowledgement: refused.
void refuse(ConversationState& conversation, DatabaseNumber target) {
    std::erase_if(conversation.targets, [&](Participant const& one) { return one.database == target; });
    conversation.refused.insert(target);
}

void arrive_as_acknowledgement(Moment& now, Flight const& flight) {
    auto& message = now.message(flight);
    auto& conversation = now.conversation(flight);
    if (message.sent_by == SentBy::target) {
        if (!message.acknowledged) now.tell(flight, ObservationKind::acknowledge);
        message.acknowledged = true;
        return;
    }
    auto const effect = conversation.identifier.acknowledge(flight.acknowledged_as,
                                                            now.profile.answer<SecondAcknowledgement>());
    now.passes(RuleOverTime::ack_1);
    auto const& identifier = flight.acknowledged_as;
    switch (effect) {
        case Acknowledged::pins: now.tell(flight, ObservationKind::pin, identifier); break;
        case Acknowledged::counts:
            if (!message.acknowledged) now.tell(flight, ObservationKind::acknowledge);
            break;
        case Acknowledged::refuses:
            now.tell(flight, ObservationKind::refuse, identifier);
            if (flight.acknowledged_by) refuse(conversation, *flight.acknowledged_by);
            return;
        case Acknowledged::ignores: now.tell(flight, ObservationKind::ignore, identifier); return;
    }
    message.acknowledged = true;
}

}  // namespace

void arrive(Moment& now, Flight const& flight, std::string const& database) {
    auto const& network = now.configuration();
    Participant const place{network.incarnation(network.database({flight.at, database}).value_or(0)),
                            flight.at};
    // Any database can become a target. Everything else is meant for one existing side.
    bool const is_message = flight.part == Part::message;
    bool const is_to_target = is_message && now.message(flight).sent_by == SentBy::initiator;
    if (!is_to_target &&
        place != (is_message ? now.conversation(flight).initiator : now.message(flight).from)) {
        now.tell(flight, ObservationKind::stray, database);
    } else if (is_message) {
        arrive_as_message(now, flight, place, database);
    } else if (flight.part == Part::acknowledgement) {
        arrive_as_acknowledgement(now, flight);
    } else {
        now.tell(flight, ObservationKind::error);
        now.conversation(flight).ended = true;
    }
    now.release(flight.message);
}

void acknowledge(Moment& now, MessageNumber number, Participant const& by) {
    auto const& message = now.state.messages.at(number);
    Flight flight{number, Part::acknowledgement, by.at, by.database, message.from_identifier};
    flight.acknowledged_by = by.database;
    flight.acknowledged_as = now.identifier_of(by);
    now.launch(std::move(flight));
}

}  // namespace ssbroute::delivery

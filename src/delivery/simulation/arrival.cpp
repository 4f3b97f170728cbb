#include "delivery/simulation/arrival.hpp"

#include <algorithm>

namespace ssbroute::delivery {
namespace {

template <typename Participants>
auto with_database(Participants& participants, DatabaseNumber database) {
    return std::find_if(participants.begin(), participants.end(),
                        [&](Participant const& one) { return one.database == database; });
}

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
    bool const is_stray =
        message.sent_by == SentBy::target && place.database != conversation.initiator.database;
    if (is_stray) {
        now.tell(flight, ObservationKind::stray, database);
        return;
    }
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
    auto const& refused = conversation.refused;
    bool const is_new_target =
        message.sent_by == SentBy::initiator &&
        with_database(conversation.targets, place.database) == conversation.targets.end() &&
        std::find(refused.begin(), refused.end(), place.database) == refused.end();
    if (is_new_target) conversation.targets.push_back(place);
    if (received == Received::delivered) deliver_held(now, flight, database, stream);
    if (now.parameters().acknowledgements == Acknowledgements::at_once)
        acknowledge(now, flight.message, place);
}

// ACK-1, second-acknowledgement: refused.
void refuse(ConversationState& conversation, DatabaseNumber target) {
    auto const found = with_database(conversation.targets, target);
    if (found != conversation.targets.end()) conversation.targets.erase(found);
    auto& refused = conversation.refused;
    if (std::find(refused.begin(), refused.end(), target) == refused.end()) refused.push_back(target);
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
    Participant const place{now.configuration().database({flight.at, database}).value_or(0), flight.at};
    if (flight.part == Part::message) {
        arrive_as_message(now, flight, place, database);
    } else if (place.database != now.message(flight).from.database) {
        now.tell(flight, ObservationKind::stray, database);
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
    Flight flight{number, Part::acknowledgement, by.at, by.database};
    flight.to_broker_instance = message.sent_by == SentBy::initiator
                                    ? now.conversation(message.conversation).initiator_identifier
                                    : now.identifier_of(message.from);
    flight.acknowledged_by = by.database;
    flight.acknowledged_as = now.identifier_of(by);
    now.launch(std::move(flight));
}

}  // namespace ssbroute::delivery

#include "delivery/simulation/network_state.hpp"

#include <fmt/format.h>

namespace ssbroute::delivery {
namespace {

std::string key_of(std::optional<BrokerIdentifier> const& identifier) {
    return identifier ? identifier->canonical() : "-";
}
std::string key_of(std::optional<DatabaseNumber> const& database) {
    return database ? std::to_string(*database) : "-";
}
std::string key_of(Participant const& one) {
    return fmt::format("{}.{}@{}", one.database, one.restores, one.at);
}
std::string key_of(Sender const& sender) {
    return fmt::format("{}/{}.{}", static_cast<int>(sender.first), sender.second.database,
                       sender.second.restores);
}

std::string key_of(Flight const& flight) {
    return fmt::format("{},{},{},{},{},{},{},{},{},{},{}\n", flight.message, static_cast<int>(flight.part),
                       flight.at, key_of(flight.origin), key_of(flight.to_broker_instance), flight.forwarded,
                       key_of(flight.acknowledged_by), key_of(flight.acknowledged_as),
                       static_cast<int>(flight.occasion), flight.tries, flight.previous_attempt);
}

std::string key_of(ConversationState const& one) {
    auto text = fmt::format("\n{} {} {} {} {} {} ", key_of(one.initiator), key_of(one.initiator_identifier),
                            one.begun_at ? one.begun_at->text() : "-", key_of(one.identifier.carried()),
                            key_of(one.identifier.pinned()), one.ended);
    for (auto const& target : one.targets) text += key_of(target) + ",";
    text += ";";
    for (auto const& target : one.refused) text += std::to_string(target) + ",";
    for (auto const& [sender, until] : one.delays)
        text += fmt::format("{} {};", key_of(sender), until.text());
    for (auto const& [sender, number] : one.sent) text += fmt::format("{} {};", key_of(sender), number);
    for (auto const& [stream, received] : one.received) {
        text += fmt::format("{}<{} {}{}", stream.first, key_of(stream.second), received.next(),
                            received.has_ended() ? "!" : "");
        for (auto const number : received.others()) text += fmt::format(" {}", number);
    }
    return text;
}

}  // namespace

std::string key_of(NetworkState const& state) {
    auto text = fmt::format("{} {} {}\n", state.now.text(), state.events, state.repeated);
    for (auto const& flight : state.flights) text += key_of(flight);
    for (auto const& [when, waiting] : state.waiting)
        text += fmt::format("{} {} {} {}", when.first.text(), static_cast<int>(waiting.what),
                            waiting.conversation, key_of(waiting.flight));
    for (auto const& [number, message] : state.messages) {
        text +=
            fmt::format("{}:{},{},{}", number, key_of(message.from), message.copies, message.acknowledged);
        for (auto const& place : message.received_by) text += key_of(place) + ",";
    }
    for (auto const& [number, one] : state.conversations) text += fmt::format("\n{}", number) + key_of(one);
    for (auto const& [place, pair] : state.mirrored) {
        auto const& [instance, database, route] = place;
        text += fmt::format("\n{} {} {} {}", instance, database, route, pair.number());
    }
    for (auto const& [instance, requests] : state.requests) {
        text += fmt::format("\n{}:", instance);
        for (auto const& service : requests.pending()) text += service.text() + ",";
    }
    return text;
}

}  // namespace ssbroute::delivery

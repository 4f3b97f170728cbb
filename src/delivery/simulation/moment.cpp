#include "delivery/simulation/moment.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <set>

#include "delivery/simulation/reasons.hpp"

namespace ssbroute::delivery {

std::optional<BrokerIdentifier> const& Moment::identifier_of(Participant const& one) const {
    return configuration().identifier(one.database, one.at);
}

ConversationState& Moment::conversation(std::size_t number) {
    auto const found = state.conversations.find(number);
    if (found != state.conversations.end()) return found->second;
    auto const& one = timeline.conversations()[number];
    auto const database = timeline.after(0).database(one.initiator).value_or(0);
    ConversationState begun{{{database}, one.initiator.instance}};
    begun.identifier = ConversationIdentifier(one.to_broker_instance);
    return state.conversations.emplace(number, std::move(begun)).first->second;
}

std::optional<UtcTime> Moment::lives_until(std::size_t number) {
    auto const& lifetime = timeline.conversations()[number].lifetime;
    auto const& begun_at = conversation(number).begun_at;
    if (!lifetime || !begun_at) return std::nullopt;
    return begun_at->after_seconds(*lifetime);
}

bool Moment::is_over(MessageState const& message) {
    auto const& one = conversation(message.conversation);
    bool const is_refused = message.sent_by == SentBy::target && one.refused.contains(message.from.database);
    return message.acknowledged || one.ended || is_refused || is_removed(message.from);
}

void Moment::launch(Flight flight) {
    ++message(flight).copies;
    state.flights.push_back(std::move(flight));
}

void Moment::wait(UtcTime until, WaitingFor what, Flight flight) {
    auto& one = message(flight);
    // A message that is queued before its first attempt has not been counted as a copy yet.
    if (one.copies == 0) ++one.copies;
    WaitingKey const key(until, state.waited++);
    if (what == WaitingFor::acknowledgement) one.kept = key;
    state.waiting.emplace(key, Waiting{what, std::move(flight), one.conversation});
}

void Moment::release(MessageNumber number) {
    --state.messages.at(number).copies;
    forget_if_done(number);
}

void Moment::forget_if_done(MessageNumber number) {
    auto const place = state.messages.find(number);
    auto& one = place->second;
    // The sender no longer needs its copy of an acknowledged message.
    if (one.acknowledged && one.kept && state.waiting.erase(*one.kept) == 1) --one.copies;
    if (one.acknowledged) one.kept.reset();
    bool const may_be_acknowledged = !one.received_by.empty() && timeline.is_acknowledged_by_event(one.id);
    if (one.copies == 0 && !may_be_acknowledged) forget(number);
}

void Moment::forget(MessageNumber number) {
    auto const place = state.messages.find(number);
    auto const gone = std::move(place->second);
    state.messages.erase(place);
    auto const found = state.conversations.find(gone.conversation);
    if (found == state.conversations.end()) return;
    std::vector<std::pair<DatabaseNumber, Sender>> waiting;
    for (auto& [stream, received] : found->second.received) {
        if (stream.second != sender_of(gone)) continue;
        if (!received.has_ended() && !received.has(gone.number)) waiting.push_back(stream);
        received.forget(gone.number);
    }
    for (auto const& stream : waiting) end_stream_if_blocked(gone.conversation, stream);
}

void Moment::end_stream_if_blocked(std::size_t number, std::pair<DatabaseNumber, Sender> const& stream) {
    auto& one = conversation(number);
    auto& received = one.received.at(stream);
    std::set<std::uint64_t> still_live;
    bool is_next_live = false;
    for (auto const& [message_number, message] : state.messages) {
        if (message.conversation != number || sender_of(message) != stream.second) continue;
        if (received.has(message.number)) still_live.insert(message.number);
        is_next_live = is_next_live || message.number == received.next();
    }
    bool const is_next_sent = received.next() < one.sent[stream.second];
    if (received.has_ended() || is_next_live || !is_next_sent) return;
    received.end(std::move(still_live));
    std::vector<MessageNumber> held;
    auto place = one.held.lower_bound({stream, 0});
    for (; place != one.held.end() && place->first.first == stream; place = one.held.erase(place))
        held.push_back(place->second);
    for (auto const one_held : held) release(one_held);
}

void Moment::follow_database(Flight& flight) const {
    if (flight.origin) flight.at = configuration().place(*flight.origin, flight.at).instance;
}

Observation& Moment::tell(Flight const& flight, ObservationKind kind, std::string object,
                          std::string spelled) {
    steps_.push_back({state.now, timeline.instances()[flight.at].name, message(flight).id, flight.part, kind,
                      std::move(object), std::move(spelled), decided.table, decided.rules, rules_over_time_});
    steps_.back().events = state.events;
    steps_.back().reason = reason;
    return steps_.back();
}

Observation& Moment::tell(Flight const& flight, ObservationKind kind, Address const& address) {
    if (statuses == Statuses::explained) reason = unreachable_reason(*this, flight.at, address);
    return tell(flight, kind, address.canonical(), address.text());
}

Observation& Moment::tell(Flight const& flight, ObservationKind kind,
                          std::optional<BrokerIdentifier> const& identifier) {
    return identifier ? tell(flight, kind, identifier->canonical(), identifier->text()) : tell(flight, kind);
}

void Moment::omit_repeated_steps(Flight& flight) {
    std::string summary;
    for (auto const& observation : steps_)
        summary += fmt::format("{} {};", entry(observation.kind).word, observation.object);
    if (summary == flight.previous_attempt) {
        if (statuses == Statuses::explained) flight.omitted_steps = steps_;
        steps_.clear();
    }
    flight.previous_attempt = std::move(summary);
}

History Moment::take() {
    for (auto& observation : steps_) observation.rules_over_time |= rules_over_time_;
    return std::exchange(steps_, {});
}

}  // namespace ssbroute::delivery

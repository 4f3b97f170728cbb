#include "delivery/simulation/network.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <tuple>
#include <utility>
#include <variant>

#include "delivery/simulation/arrival.hpp"
#include "delivery/simulation/decision.hpp"
#include "delivery/timeline/path_arbiter.hpp"
#include "model/match.hpp"

namespace ssbroute::delivery {
namespace {

std::optional<Participant> find(std::vector<Participant> const& participants, Moment const& now,
                                std::optional<Endpoint> const& wanted) {
    if (!wanted) return participants.empty() ? std::nullopt : std::optional(participants.front());
    auto const database = now.configuration().database(*wanted);
    auto const found = std::find_if(participants.begin(), participants.end(), [&](Participant const& one) {
        return one.database == database && !now.is_removed(one);
    });
    return found == participants.end() ? std::nullopt : std::optional(*found);
}

void acknowledge(Moment& now, Acknowledge const& event) {
    for (auto const& [number, message] : now.state.messages) {
        if (message.id != event.message) continue;
        auto const by = find(message.received_by, now, event.by);
        if (!by || now.is_removed(*by)) return;
        // No source says whether a side still acknowledges after the lifetime, so both are permitted.
        if (!now.is_expired(message) || now.arbiter.pick(Rule::send_1, 2) == 1) acknowledge(now, number, *by);
        return;
    }
}

// Part of DYNAMIC-1. Matches the instance's delayed messages for the service again.
void end_request(Moment& now, RequestEnded const& event) {
    auto& state = now.state;
    if (!state.requests[event.instance].end(event.service)) return;
    for (auto place = state.waiting.begin(); place != state.waiting.end();) {
        auto& waiting = place->second;
        if (waiting.what == WaitingFor::matching) now.follow_database(waiting.flight);
        bool const waits_for_it = waiting.what == WaitingFor::matching &&
                                  waiting.flight.at == event.instance &&
                                  message_of(now, waiting.flight).to_service_name == event.service;
        if (!waits_for_it) {
            ++place;
            continue;
        }
        auto flight = std::move(waiting.flight);
        place = state.waiting.erase(place);
        flight.occasion = Occasion::request_ended;
        state.flights.push_back(std::move(flight));
    }
}

// What a forwarder holds is in its memory, and is gone with it. The sender still has it.
void go_down(Moment& now, InstanceNumber instance) {
    auto& waiting = now.state.waiting;
    for (auto place = waiting.begin(); place != waiting.end();) {
        auto const& flight = place->second.flight;
        bool const is_held =
            place->second.what != WaitingFor::lifetime && flight.at == instance && !flight.origin;
        if (!is_held) {
            ++place;
            continue;
        }
        auto const number = flight.message;
        place = waiting.erase(place);
        now.release(number);
    }
}

// The conversations of the database end, and what it has received of them is gone.
void restore(Moment& now, IdentifierChanged const& event) {
    auto const database = now.configuration().database(event.database).value_or(0);
    for (auto& [number, conversation] : now.state.conversations) {
        if (conversation.begun_at && conversation.initiator.database == database) conversation.ended = true;
        std::erase_if(conversation.targets, [&](Participant const& one) { return one.database == database; });
        conversation.refused.erase(database);
        std::erase_if(conversation.received, [&](auto const& one) { return one.first.first == database; });
        for (auto place = conversation.held.begin(); place != conversation.held.end();) {
            if (place->first.first.first != database) {
                ++place;
                continue;
            }
            auto const message = place->second;
            place = conversation.held.erase(place);
            now.release(message);
        }
    }
}

// What was known of a mirrored pair was known by its route.
void forget_mirroring(Moment& now, Endpoint const& table, std::string const& route) {
    auto const database = now.configuration().database(table).value_or(0);
    for (InstanceNumber i = 0; i < now.timeline.instances().size(); ++i)
        now.state.mirrored.erase(std::tuple(i, database, route));
}

// A message of the initiator leaves together with those that are sent at the same instant.
bool leaves_together(Event const& event) {
    auto const* send = std::get_if<SendMessage>(&event.kind);
    return send != nullptr && send->sent_by == SentBy::initiator && !send->count;
}

void send(Moment& now, SendMessage const& event, std::string id) {
    auto& conversation = now.conversation(event.conversation);
    if (!conversation.begun_at)
        conversation.initiator.restores =
            now.configuration().incarnation(conversation.initiator.database).restores;
    auto const from = event.sent_by == SentBy::initiator ? std::optional(conversation.initiator)
                                                         : find(conversation.targets, now, event.from);
    if (!from) return;
    auto const number = now.state.sent++;
    Flight flight{number, Part::message, from->at, from->database};
    now.follow_database(flight);
    auto const place = now.state.messages
                           .emplace(number, MessageState{std::move(id), event.conversation, event.sent_by,
                                                         *from, now.identifier_of(*from)})
                           .first;
    if (conversation.ended) {
        now.tell(flight, ObservationKind::error);
        now.state.messages.erase(place);
        return;
    }
    place->second.number = conversation.sent[sender_of(place->second)]++;
    if (!conversation.begun_at) {
        conversation.begun_at = now.state.now;
        conversation.initiator_identifier = now.identifier_of(conversation.initiator);
        if (auto const until = now.lives_until(event.conversation))
            now.state.waiting.emplace(WaitingKey(*until, now.state.waited++),
                                      Waiting{WaitingFor::lifetime, {}, event.conversation});
    }
    now.launch(std::move(flight));
}

void happen(Moment& now, EventKind const& event) {
    std::visit(Match{[&](SendMessage const& one) { send(now, one, one.message); },
                     [&](Acknowledge const& one) { acknowledge(now, one); },
                     [&](RequestEnded const& one) { end_request(now, one); },
                     [&](InstanceReach const& one) {
                         if (one.reach == Reach::down) go_down(now, one.instance);
                     },
                     [&](RouteAltered const& one) { forget_mirroring(now, one.table, one.route.name); },
                     [&](RouteDropped const& one) { forget_mirroring(now, one.table, one.route); },
                     [&](IdentifierChanged const& one) { restore(now, one); },
                     // The network is another one; what is on its way finds it so.
                     [](auto const&) {}},
               event);
}

void next_event(Moment& now) {
    auto& state = now.state;
    auto const& events = now.timeline.events();
    auto const& event = events[state.events];
    state.now = event.at;
    if (auto const* one = std::get_if<SendMessage>(&event.kind); one != nullptr && one->count) {
        if (state.repeated < *one->count) {
            ++state.repeated;
            send(now, *one, fmt::format("{}-{}", one->message, state.repeated));
            return;
        }
        state.repeated = 0;
        ++state.events;
        return;
    }
    bool const together = leaves_together(event);
    do {
        happen(now, events[state.events++].kind);
    } while (together && state.events < events.size() && events[state.events].at == state.now &&
             leaves_together(events[state.events]));
}

void stop_waiting(Moment& now, Waiting waiting) {
    if (waiting.what == WaitingFor::lifetime) {
        for (auto const& [number, message] : now.state.messages) {
            if (message.conversation != waiting.conversation || now.is_over(message)) continue;
            Flight flight{number, Part::message, message.from.at, message.from.database};
            now.follow_database(flight);
            now.tell(flight, ObservationKind::expire);
        }
        now.conversation(waiting.conversation).ended = true;
        return;
    }
    auto& flight = waiting.flight;
    if (waiting.what == WaitingFor::acknowledgement) now.message(flight).kept.reset();
    if (waiting.what == WaitingFor::matching) {
        now.passes(RuleOverTime::delay_1);
        flight.occasion = Occasion::due;
    }
    decide(now, std::move(flight));
}

void next_waiting(Moment& now) {
    auto const first = now.state.waiting.begin();
    now.state.now = first->first.first;
    auto waiting = std::move(first->second);
    now.state.waiting.erase(first);
    stop_waiting(now, std::move(waiting));
}

bool take_step(Moment& now) {
    auto& state = now.state;
    auto const& events = now.timeline.events();
    bool const is_event_left = state.events < events.size();
    bool const has_waited =
        !state.waiting.empty() && !events.empty() && state.waiting.begin()->first.first <= events.back().at;
    if (!state.flights.empty()) {
        auto flight = std::move(state.flights.front());
        state.flights.pop_front();
        decide(now, std::move(flight));
    } else if (is_event_left &&
               (!has_waited || events[state.events].at <= state.waiting.begin()->first.first)) {
        next_event(now);
    } else if (has_waited) {
        next_waiting(now);
    } else {
        return false;
    }
    return true;
}

}  // namespace

NetworkState Network::start() const {
    NetworkState state{timeline_.start()};
    for (InstanceNumber i = 0; i < timeline_.instances().size(); ++i) {
        auto const pending = timeline_.instances()[i].instance.pending_route_requests();
        if (!pending.empty())
            state.requests.emplace(i, std::vector<ServiceName>(pending.begin(), pending.end()));
    }
    return state;
}

bool Network::step(NetworkState& state, Arbiter& arbiter, Listener const& listener) const {
    Moment now(timeline_, profile_, state, arbiter);
    now.statuses = statuses_;
    if (!take_step(now)) return false;
    for (auto const& observation : now.take()) listener(observation);
    return true;
}

std::optional<Scenario> Network::next_decision(NetworkState state) const {
    PathArbiter arbiter(profile_);
    Moment now(timeline_, profile_, state, arbiter);
    take_step(now);
    return std::move(now.scenario);
}

Backlog Network::backlog(NetworkState& state) const {
    PathArbiter arbiter(profile_);
    Moment now(timeline_, profile_, state, arbiter);
    Backlog result;
    for (auto& [due, waiting] : state.waiting) {
        auto& flight = waiting.flight;
        auto const expiry = now.lives_until(waiting.conversation).value_or(never());
        if (waiting.what == WaitingFor::lifetime || expiry <= state.now) continue;
        if (is_outgoing_message(flight) && now.is_over(now.message(flight))) continue;
        auto& queued = result[now.message(flight).id];
        if (!queued.next_retry && due.first < expiry) queued.next_retry = due.first;
        now.follow_database(flight);
        if (now.configuration().instance(flight.at).reach == Reach::down)
            queued.stopped_sender = timeline_.instances()[flight.at].name;
        queued.omitted_steps.insert(queued.omitted_steps.end(), flight.omitted_steps.begin(),
                                    flight.omitted_steps.end());
    }
    return result;
}

}  // namespace ssbroute::delivery

#include "delivery/simulation/decision.hpp"

#include <utility>
#include <variant>

#include "delivery/simulation/arrival.hpp"
#include "delivery/simulation/passing_on.hpp"
#include "delivery/simulation/reasons.hpp"
#include "model/match.hpp"
#include "oracle/trace.hpp"
#include "routing/observer.hpp"

namespace ssbroute::delivery {
namespace {

Instance instance_with_requests(Moment const& now, InstanceNumber number, Message const& message) {
    auto instance = now.timeline.instance_for(message, number, now.state.events);
    auto const found = now.state.requests.find(number);
    if (found == now.state.requests.end() || found->second.pending().empty()) return instance;
    return with_pending_requests(instance, found->second.pending());
}

// DYNAMIC-1, waiting-for-a-request.
bool waits_for_request_end(Moment& now, Flight const& flight, ServiceName const& service) {
    return now.state.requests[flight.at].is_pending(service) &&
           now.profile.answer<WaitingForARequest>() == WaitingForARequest::request_end;
}

// Part of DELAY-1. Queues the message until its timeout.
void delay(Moment& now, Flight flight, RouteRequest request, std::optional<TransmissionStatus> status) {
    if (flight.part != Part::message) {
        // Acknowledgements and errors are not queued. The sender resends the message instead.
        now.tell(flight, ObservationKind::drop);
        now.release(flight.message);
        return;
    }
    now.passes(RuleOverTime::delay_1);
    auto const& service = now.decided.service;
    auto& requests = now.state.requests[flight.at];
    auto asking = std::optional<Asking>();
    if (request == RouteRequest::made) {
        now.passes(RuleOverTime::dynamic_1);
        asking = requests.ask(service, flight.occasion, now.profile.answer<FruitlessRequest>());
    }
    auto const time_out = delay_1(now.state.now, now.parameters());
    if (is_outgoing_message(flight))
        now.conversation(flight).delays.insert_or_assign(sender_of(now.message(flight)), time_out);
    bool const waits_for_request = waits_for_request_end(now, flight, service);
    auto const until = waits_for_request ? never() : time_out;
    auto& observation = now.tell(flight, ObservationKind::delay);
    observation.status = status;
    if (!waits_for_request) observation.again_at = until;
    now.omit_repeated_steps(flight);
    // A route request is always recorded, even if it repeats an earlier one.
    if (asking == Asking::asks) now.tell(flight, ObservationKind::request_route, service.text());
    now.wait(until, WaitingFor::matching, std::move(flight));
}

void drop(Moment& now, Flight const& flight) {
    now.tell(flight, ObservationKind::drop);
    bool const is_from_outside = !flight.origin && flight.part == Part::message;
    if (is_from_outside && now.profile.answer<UnroutableForward>() == UnroutableForward::error)
        now.launch({flight.message, Part::error, flight.at, now.configuration().database({flight.at, "msdb"}),
                    now.message(flight).from_identifier});
    now.release(flight.message);
}

void apply_outcome(Moment& now, Flight flight, Outcome const& outcome,
                   std::optional<TransmissionStatus> status) {
    auto const& message = now.message(flight);
    auto& conversation = now.conversation(flight);
    bool const is_delay = std::holds_alternative<Delay>(outcome);
    if (!is_delay) flight.occasion = Occasion::due;
    if (is_outgoing_message(flight) && !is_delay) conversation.delays.erase(sender_of(message));

    auto const& picked = now.decided.picked;
    if (picked && is_outgoing_message(flight) && message.sent_by == SentBy::initiator &&
        now.profile.answer<PickedIdentifier>() == PickedIdentifier::kept)
        conversation.identifier.keep_picked(*picked);

    std::visit(
        Match{[&](Deliver const& one) { arrive(now, flight, one.database); },
              [&](Send const& one) {
                  pass_on(now, std::move(flight), ObservationKind::send, one.address, one.mirror_address);
              },
              [&](Forward const& one) {
                  pass_on(now, std::move(flight), ObservationKind::forward, one.address, one.mirror_address);
              },
              [&](Delay const& one) { delay(now, std::move(flight), one.route_request, status); },
              [&](Drop const&) { drop(now, flight); }},
        outcome);
}

// Delays a new message if its conversation is already delayed. Returns whether it did.
bool waits_with_its_conversation(Moment& now, Flight& flight) {
    if (!is_outgoing_message(flight) || flight.occasion != Occasion::sent) return false;
    flight.occasion = Occasion::due;
    auto const& delays = now.conversation(flight).delays;
    auto const delay = delays.find(sender_of(now.message(flight)));
    if (delay == delays.end() || !joins_delay(now.state.now, delay->second, now.profile)) return false;
    std::optional const until = delay->second;
    now.passes(RuleOverTime::delay_1);
    bool const waits_for_request =
        waits_for_request_end(now, flight, message_of(now, flight).to_service_name);
    now.tell(flight, ObservationKind::delay).again_at = waits_for_request ? std::nullopt : until;
    now.omit_repeated_steps(flight);
    now.wait(waits_for_request ? never() : *until, WaitingFor::matching, std::move(flight));
    return true;
}

}  // namespace

Message message_of(Moment& now, Flight const& flight) {
    auto const& message = now.message(flight);
    auto const& conversation = now.timeline.conversations()[message.conversation];
    // Acknowledgements and errors travel in the opposite direction to their message.
    bool const by_initiator = (message.sent_by == SentBy::initiator) == (flight.part == Part::message);
    auto origin = std::optional<std::string>();
    if (flight.origin) origin = now.configuration().place(*flight.origin, flight.at).database;
    return {std::move(origin), by_initiator ? SentBy::initiator : SentBy::target,
            by_initiator ? conversation.to_service_name : conversation.from_service_name,
            flight.to_broker_instance, now.conversation(flight).begun_at};
}

void decide(Moment& now, Flight flight) {
    // Only the sender knows that a message is no longer needed. A forwarder still passes it on.
    if (is_outgoing_message(flight) && now.is_over(now.message(flight))) {
        now.release(flight.message);
        return;
    }
    now.follow_database(flight);
    if (now.configuration().instance(flight.at).reach == Reach::down) {
        // The message is retried until the instance is up again.
        if (flight.occasion == Occasion::request_ended) flight.occasion = Occasion::due;
        schedule_retry(now, std::move(flight));
        return;
    }
    // An expired message is discarded before routing, but an acknowledgement or error only when it is
    // forwarded.
    if (!flight.origin && flight.part == Part::message && discard_if_expired(now, flight)) {
        now.release(flight.message);
        return;
    }
    if (waits_with_its_conversation(now, flight)) return;

    if (is_outgoing_message(flight)) {
        auto const& conversation = now.conversation(flight);
        flight.to_broker_instance = now.message(flight).sent_by == SentBy::initiator
                                        ? conversation.identifier.carried()
                                        : conversation.initiator_identifier;
    }
    auto message = message_of(now, flight);
    auto instance = instance_with_requests(now, flight.at, message);
    auto const& scenario = now.scenario.emplace(
        Scenario::create(std::move(instance), std::move(message), now.state.now).value());
    // Only the transmission status and the reason need a trace. An empty trace gives neither.
    Observer untraced;
    TraceRecorder trace;
    auto routed = route_copy(scenario, flight.part == Part::message, now.profile, now.arbiter,
                             now.statuses == Statuses::explained ? trace : untraced);
    now.decided = std::move(routed.decided);
    now.reason = routing_reason(scenario.instance(), now.decided, trace.steps());
    apply_outcome(now, std::move(flight), routed.outcome,
                  expected_status(scenario, routed.outcome, trace.steps()));
}

}  // namespace ssbroute::delivery

// Implements what follows the choice of a route that is not LOCAL. None of these rules is a numbered step.
// FORWARD-1 is the last paragraph of "Choosing a route", and LOOP-1 is from "Routing loops". The others come
// from CREATE ROUTE, "Service Broker Message Forwarding" and the examples; TRANSPORT-2 is our inference.
#include "routing/sending_on.hpp"

#include <optional>

#include "routing/choosing_a_route.hpp"

namespace ssbroute::routing {
namespace {

// Where a message is handed on to: the address of the chosen route with its mirror address, or the address
// that TRANSPORT-1 has read.
struct Hop {
    Address address;
    std::optional<Address> mirror_address;

    [[nodiscard]] NextHop seen() const { return {address, mirror_address ? &*mirror_address : nullptr}; }
};

// TRANSPORT-1. A chosen TRANSPORT route uses the valid network address TCP://host:port at the start of the
// target service name.
//
// A mirror address on such a route plays no part in the outcome.
std::optional<Hop> transport_1(Decision const& decision) {
    auto address = Address::that_begins(decision.service().text());
    if (!address) return std::nullopt;
    Hop hop{std::move(*address), std::nullopt};
    decision.observer.passed({Rule::transport_1, hop.seen()});
    return hop;
}

// TRANSPORT-2. If the target service name does not start with a valid address, the message is undeliverable.
// The outcome is that of CHOOSE-5, and no other route is tried.
Outcome transport_2(Decision const& decision) {
    decision.observer.passed(
        {Rule::transport_2, Reason{"the service name does not begin with a network address"}});
    return choose_5(decision);
}

// SEND-1. An outgoing message whose chosen address is not LOCAL is sent to that address.
Outcome send_1(Decision const& decision, Hop hop) {
    decision.observer.passed({Rule::send_1, hop.seen()});
    return Send{std::move(hop.address), std::move(hop.mirror_address)};
}

// FORWARD-1. If message forwarding is disabled, an incoming message whose chosen address is not LOCAL is
// dropped.
//
// This comes before TRANSPORT-1 looks at the name.
Outcome forward_1(Decision const& decision) {
    decision.observer.passed({Rule::forward_1, Reason{"message forwarding is not enabled"}});
    if (decision.arbiter.answer<ForwardingInactive>() == ForwardingInactive::delay) return Delay{};
    return Drop{};
}

// FORWARD-2. If message forwarding is enabled, an incoming message whose chosen address is not LOCAL is
// forwarded to that address.
Outcome forward_2(Decision const& decision, Hop hop) {
    decision.observer.passed({Rule::forward_2, hop.seen()});
    return Forward{std::move(hop.address), std::move(hop.mirror_address)};
}

// Part of LOOP-1. The reading self-address decides whether a mirror address counts.
bool resolves_to_this_instance(Decision const& decision, Hop const& hop) {
    if (decision.instance().is_own_address(hop.address)) return true;
    if (!hop.mirror_address || !decision.instance().is_own_address(*hop.mirror_address)) return false;
    return decision.arbiter.answer<SelfAddress>() == SelfAddress::address_or_mirror;
}

// Part of LOOP-1. The readings transport-self-address and mirrored-self-address can exempt a route.
bool is_exempt(Decision const& decision, Route const& chosen) {
    if (chosen.address.is_transport())
        return decision.arbiter.answer<TransportSelfAddress>() == TransportSelfAddress::send;
    return chosen.mirror_address &&
           decision.arbiter.answer<MirroredSelfAddress>() == MirroredSelfAddress::send;
}

// LOOP-1. If an outgoing message would be sent to an address that resolves to this instance, it is routed
// again from the start as an incoming message, with the identifier that it would have left with.
std::optional<Outcome> loop_1(Decision const& decision, Route const& chosen, Hop const& hop) {
    if (!resolves_to_this_instance(decision, hop) || is_exempt(decision, chosen)) return std::nullopt;
    auto const carried =
        identifier_on_leaving(decision.identifier(), chosen.broker_instance, decision.arbiter);
    auto next = hop.seen();
    if (carried != decision.identifier()) next.identifier = &*carried;
    decision.observer.passed({Rule::loop_1, next});
    return route(decision.as_incoming(carried));
}

}  // namespace

// Part of SEND-1. Under the reading route-identifier = carried, a message without an identifier leaves with
// that of the chosen route.
std::optional<BrokerIdentifier> identifier_on_leaving(std::optional<BrokerIdentifier> const& of_message,
                                                      std::optional<BrokerIdentifier> const& of_route,
                                                      Arbiter& arbiter) {
    if (!of_message && of_route && arbiter.answer<RouteIdentifier>() == RouteIdentifier::carried)
        return of_route;
    return of_message;
}

Outcome send_on(Decision const& decision, Route const& chosen) {
    bool const forwards = decision.instance().message_forwarding() == MessageForwarding::enabled;
    if (!decision.is_outgoing() && !forwards) return forward_1(decision);

    auto hop = chosen.address.is_transport() ? transport_1(decision)
                                             : std::optional(Hop{chosen.address, chosen.mirror_address});
    if (!hop) return transport_2(decision);

    if (!decision.is_outgoing()) return forward_2(decision, std::move(*hop));
    if (auto const outcome = loop_1(decision, chosen, *hop)) return *outcome;
    return send_1(decision, std::move(*hop));
}

}  // namespace ssbroute::routing

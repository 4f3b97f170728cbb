#include "delivery/simulation/passing_on.hpp"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>
#include <vector>

#include "delivery/timeline/loop.hpp"

namespace ssbroute::delivery {
namespace {

// FORWARD-2. If message forwarding is enabled, an incoming message whose chosen address is not LOCAL is
// forwarded to that address.
//
// Increments the forward count. Returns false if the copy goes no further.
bool count_forward(Moment& now, Flight const& flight, ForwardingCount& forwarded) {
    now.passes(RuleOverTime::forward_2);
    if (discard_if_expired(now, flight)) return false;
    auto const passing = loop_2(forwarded, now.parameters(), now.profile.answer<ForwardLimit>());
    if (passing == PassingOn::passed_on) return true;
    if (passing == PassingOn::goes_round && !proves_loop(now.timeline, forwarded)) {
        ++forwarded;
        return true;
    }

    now.passes(RuleOverTime::loop_2);
    if (passing == PassingOn::goes_round)
        now.tell(flight, ObservationKind::go_round);
    else
        now.tell(flight, ObservationKind::discard, "forward count");
    return false;
}

// A copy that leaves for the instance at `address`.
struct Departure {
    ObservationKind kind{};
    Address const& address;
    InstanceNumber to{};
    ForwardingCount forwarded = 0;
};

void depart(Moment& now, Flight const& flight, Departure const& departure) {
    now.tell(flight, departure.kind, departure.address);
    Flight arriving{flight.message, flight.part,         departure.to,
                    std::nullopt,   now.decided.carried, departure.forwarded};
    arriving.acknowledged_by = flight.acknowledged_by;
    arriving.acknowledged_as = flight.acknowledged_as;
    now.launch(std::move(arriving));
}

// The step that records a partner's response to a query or to an attempt to send.
ObservationKind step_kind_for(MirrorEventKind response, MirrorActionKind action) {
    if (response == MirrorEventKind::claims) return ObservationKind::claims;
    if (response == MirrorEventKind::denies) return ObservationKind::denies;
    return action == MirrorActionKind::ask ? ObservationKind::no_answer : ObservationKind::unreachable;
}

// One attempt on a mirrored route: the copy to send, and the partners tried so far.
struct MirroredAttempt {
    Mirroring& pair;
    ObservationKind kind = {};
    std::array<Address, 2> addresses;
    ForwardingCount forwarded = 0;
    std::array<bool, 2> tried = {false, false};
};

// Queries come first. If both partners may receive the message, the arbiter picks one.
std::optional<MirrorAction> next_action(Moment& now, MirroredAttempt const& attempt) {
    std::vector<MirrorAction> to_send;
    for (auto const& action : attempt.pair.permitted(now.profile)) {
        if (action.kind == MirrorActionKind::send)
            to_send.push_back(action);
        else if (!attempt.tried[static_cast<std::size_t>(action.side)])
            return action;
    }
    if (to_send.empty()) return std::nullopt;
    return to_send[now.arbiter.pick(Rule::mirror_1, to_send.size())];
}

// One query, or one attempt to send. True if the partner accepted the message.
bool try_partner(Moment& now, Flight const& flight, MirroredAttempt& attempt, MirrorAction const& action) {
    auto& pair = attempt.pair;
    auto const update_pair = [&](MirrorEventKind event) {
        now.passes(pair.happens({event, action.side}, now.profile));
    };
    auto const place = static_cast<std::size_t>(action.side);
    auto const& address = attempt.addresses[place];
    attempt.tried[place] = true;
    now.passes(action.rule);

    auto const there = now.configuration().reached(flight.at, address);
    auto response = MirrorEventKind::unreachable;
    if (there)
        response = now.configuration().claims(*there, now.decided.identifier, now.decided.service)
                       ? MirrorEventKind::claims
                       : MirrorEventKind::denies;
    bool const is_accepted =
        action.kind == MirrorActionKind::send && there &&
        (response == MirrorEventKind::claims || keeps_last_principal(pair.facts(), now.profile));
    if (is_accepted) {
        update_pair(MirrorEventKind::delivered);
        depart(now, flight, {attempt.kind, address, *there, attempt.forwarded});
        return true;
    }
    now.tell(flight, step_kind_for(response, action.kind), address);
    update_pair(response);
    return false;
}

void pass_on_to_principal(Moment& now, Flight flight, MirroredAttempt attempt) {
    while (auto const action = next_action(now, attempt)) {
        if (!try_partner(now, flight, attempt, *action)) continue;
        schedule_resend(now, std::move(flight));
        return;
    }
    now.omit_repeated_steps(flight);
    schedule_retry(now, std::move(flight));
}

}  // namespace

bool discard_if_expired(Moment& now, Flight const& flight) {
    if (!now.is_expired(now.message(flight))) return false;
    now.passes(RuleOverTime::loop_2);
    now.tell(flight, ObservationKind::discard, "lifetime");
    return true;
}

void pass_on(Moment& now, Flight flight, ObservationKind kind, Address const& address,
             std::optional<Address> const& mirror) {
    auto forwarded = flight.forwarded;
    if (kind == ObservationKind::forward && !count_forward(now, flight, forwarded)) {
        now.release(flight.message);
        return;
    }
    if (mirror) {
        auto const table = now.configuration().database({flight.at, now.decided.table}).value_or(0);
        auto& pair = now.state.mirrored[std::tuple(flight.at, table, now.decided.route)];
        pass_on_to_principal(now, std::move(flight), {pair, kind, {address, *mirror}, forwarded});
        return;
    }
    if (auto const there = now.configuration().reached(flight.at, address)) {
        depart(now, flight, {kind, address, *there, forwarded});
        schedule_resend(now, std::move(flight));
        return;
    }
    now.tell(flight, ObservationKind::unreachable, address).status =
        TransmissionStatus{9753, "the target broker cannot be reached"};
    now.omit_repeated_steps(flight);
    schedule_retry(now, std::move(flight));
}

void schedule_resend(Moment& now, Flight flight) {
    if (!is_outgoing_message(flight) || now.parameters().resend_after.empty()) {
        now.release(flight.message);
        return;
    }
    flight.previous_attempt.clear();
    auto const seconds = now.parameters().wait_after(flight.tries++);
    now.wait(now.state.now.after_seconds(seconds), WaitingFor::acknowledgement, std::move(flight));
}

void schedule_retry(Moment& now, Flight flight) {
    if (flight.part != Part::message) {
        now.release(flight.message);
        return;
    }
    auto const& parameters = now.parameters();
    auto const seconds = parameters.resend_after.empty() ? parameters.match_again_after
                                                         : parameters.wait_after(flight.tries++);
    now.wait(now.state.now.after_seconds(seconds), WaitingFor::sending, std::move(flight));
}

}  // namespace ssbroute::delivery

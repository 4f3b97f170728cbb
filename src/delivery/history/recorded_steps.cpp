#include "delivery/history/recorded_steps.hpp"

#include <algorithm>
#include <utility>

#include "delivery/simulation/decision.hpp"
#include "delivery/simulation/network.hpp"
#include "delivery/simulation/passing_on.hpp"
#include "delivery/simulation/path_arbiter.hpp"

namespace ssbroute::delivery {
namespace {

std::optional<MirrorAction> action_for(Moment& now, Flight const& flight, Observation const& one) {
    auto const& pair = pair_of(now, flight);
    bool const is_sent = one.kind == ObservationKind::send || one.kind == ObservationKind::forward;
    for (auto const side : {Side::address, Side::mirror_address}) {
        if (flight.to_principal->addresses[static_cast<std::size_t>(side)].canonical() != one.object)
            continue;
        for (auto const& action : pair.permitted(now.profile))
            if (action.side == side && action.kind == MirrorActionKind::send &&
                (is_sent || one.kind != ObservationKind::claims))
                return action;
        // A principal that was lost may be retried by sending to it.
        bool const is_lost =
            pair.phase() == Mirroring::Phase::lost || pair.phase() == Mirroring::Phase::retrying;
        if (is_sent && is_lost && pair.principal() == side)
            return MirrorAction{MirrorActionKind::send, side, RuleOverTime::mirror_6};
        if (!is_sent && pair.may_ask(side))
            return MirrorAction{MirrorActionKind::ask, side, RuleOverTime::mirror_2};
    }
    return std::nullopt;
}

// Asks or sends as the recording says, if that is permitted.
void look_for_principal(Moment& now, Flight flight, Observation const& one) {
    now.decided = flight.to_principal->decided;
    auto const action = action_for(now, flight, one);
    if (!action) {
        now.state.flights.push_front(std::move(flight));
        return;
    }
    if (try_partner(now, flight, *action)) {
        keep_for_sending_again(now, std::move(flight));
        return;
    }
    auto const permitted = pair_of(now, flight).permitted(now.profile);
    bool const may_send = std::any_of(permitted.begin(), permitted.end(), [](MirrorAction const& next) {
        return next.kind == MirrorActionKind::send;
    });
    auto const& tried = flight.to_principal->tried;
    if (may_send || !tried[0] || !tried[1]) {
        now.state.flights.push_front(std::move(flight));
        return;
    }
    flight.to_principal.reset();
    try_again(now, std::move(flight));
}

}  // namespace

std::vector<Token> tokens(NetworkState const& state, std::string const& message, std::optional<Part> part) {
    std::vector<Token> result;
    auto const is_wanted = [&](Flight const& flight) {
        return state.messages.at(flight.message).id == message && (!part || flight.part == *part);
    };
    for (std::size_t i = 0; i < state.flights.size(); ++i)
        if (is_wanted(state.flights[i])) result.push_back({i});
    for (auto const& [key, waiting] : state.waiting)
        if (waiting.what != WaitingFor::lifetime && is_wanted(waiting.flight)) result.push_back({0, key});
    return result;
}

void take(Moment& now, Token const& token, Observation const* heard) {
    auto& flights = now.state.flights;
    if (token.waiting) {
        auto const place = now.state.waiting.find(*token.waiting);
        auto waiting = std::move(place->second);
        now.state.waiting.erase(place);
        stop_waiting(now, std::move(waiting));
    } else {
        auto flight = std::move(flights[token.flight]);
        flights.erase(flights.begin() + static_cast<std::ptrdiff_t>(token.flight));
        if (flight.to_principal)
            flights.push_front(std::move(flight));
        else
            decide(now, std::move(flight));
    }
    if (heard == nullptr || flights.empty() || !flights.front().to_principal) return;
    auto flight = std::move(flights.front());
    flights.pop_front();
    look_for_principal(now, std::move(flight), *heard);
}

std::vector<Way> ways(Timeline const& timeline, ProfileOverTime const& profile, NetworkState const& state,
                      Token const& token, UtcTime at, Observation const* heard) {
    std::vector<Way> result;
    PathArbiter arbiter(profile);
    do {
        Way way{state};
        way.after.now = at;
        Moment now(timeline, profile, way.after, arbiter, Steps::single);
        take(now, token, heard);
        way.repeated = now.repeated();
        way.told = now.take();
        result.push_back(std::move(way));
    } while (arbiter.move_on());
    return result;
}

}  // namespace ssbroute::delivery

#include "delivery/history/candidate.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

#include "delivery/simulation/network.hpp"
#include "delivery/simulation/path_arbiter.hpp"

namespace ssbroute::delivery {

std::string key_of(Candidate const& candidate) {
    auto text = key_of(candidate.state);
    for (auto const& one : candidate.untold)
        text += fmt::format("\x1d{}\x1f{}\x1f{}", one.message, static_cast<int>(one.kind), one.object);
    return text;
}

void Candidate::add_untold(History told) {
    for (auto& one : told)
        if (!may_be_left_out(one)) untold.push_back(std::move(one));
}

bool Candidate::has_received(std::string const& message, UtcTime at) const {
    return std::any_of(state.messages.begin(), state.messages.end(), [&](auto const& one) {
        return one.second.id == message && one.second.received_at && *one.second.received_at <= at;
    });
}

void CandidateSteps::settle(Candidate& candidate, UtcTime now) {
    auto const since = [&](UtcTime time) { return time.after_seconds(measure_.options.tolerance) < now; };
    while (auto const change = next_change(candidate.state)) {
        auto const at = measure_.timeline.events()[*change].at;
        if (!since(at)) break;
        settle_flights(candidate, at);
        happen_at(candidate, *change);
    }
    end_lifetimes(candidate, now, since);
    settle_flights(candidate, now);
}

void CandidateSteps::settle_flights(Candidate& candidate, UtcTime now) {
    for (std::size_t i = 0; i < candidate.state.flights.size();) {
        auto const& flight = candidate.state.flights[i];
        bool const is_overdue = !flight.origin && !flight.is_late && flight.since &&
                                flight.since->after_seconds(measure_.options.tolerance) < now;
        if (!is_overdue || !settle_flight(candidate, i)) ++i;
    }
}

// Whether nobody had to hear of the flight's arrival.
bool CandidateSteps::settle_flight(Candidate& candidate, std::size_t number) {
    for (auto& way : ways(candidate.state, {number}, *candidate.state.flights[number].since)) {
        if (!std::all_of(way.told.begin(), way.told.end(), may_be_left_out)) continue;
        candidate.state = std::move(way.after);
        return true;
    }
    candidate.state.flights[number].is_late = true;
    return false;
}

void CandidateSteps::end_lifetimes(Candidate& candidate, UtcTime now,
                                   std::function<bool(UtcTime)> const& is_over) {
    auto& waiting = candidate.state.waiting;
    for (auto place = waiting.begin(); place != waiting.end();) {
        if (place->second.what != WaitingFor::lifetime || !is_over(place->first.first)) {
            ++place;
            continue;
        }
        auto over = std::move(place->second);
        place = waiting.erase(place);
        candidate.state.now = now;
        PathArbiter arbiter(measure_.profile);
        Moment moment(measure_.timeline, measure_.profile, candidate.state, arbiter, Steps::single);
        stop_waiting(moment, std::move(over));
        candidate.add_untold(moment.take());
    }
}

std::optional<std::size_t> CandidateSteps::next_change(NetworkState const& state) const {
    auto const& changes = measure_.index.changes;
    auto const next = std::lower_bound(changes.begin(), changes.end(), state.events);
    return next == changes.end() ? std::nullopt : std::optional(*next);
}

void CandidateSteps::happen_at(Candidate& candidate, std::size_t event) {
    auto& state = candidate.state;
    state.events = event + 1;
    state.now = measure_.timeline.events()[event].at;
    PathArbiter arbiter(measure_.profile);
    Moment now(measure_.timeline, measure_.profile, state, arbiter, Steps::single);
    happen(now, measure_.timeline.events()[event].kind);
    candidate.add_untold(now.take());
}

void CandidateSteps::send_one(Candidate& candidate, std::size_t event, std::string const& id) {
    for (auto change = next_change(candidate.state); change && *change < event;
         change = next_change(candidate.state))
        happen_at(candidate, *change);
    candidate.state.now = measure_.timeline.events()[event].at;
    PathArbiter arbiter(measure_.profile);
    Moment now(measure_.timeline, measure_.profile, candidate.state, arbiter, Steps::single);
    send(now, measure_.index.messages.send(event), id);
    candidate.add_untold(now.take());
}

void CandidateSteps::acknowledge(Candidate& candidate, Event const& event) {
    PathArbiter arbiter(measure_.profile);
    Moment now(measure_.timeline, measure_.profile, candidate.state, arbiter, Steps::single);
    happen(now, event.kind);
}

std::vector<Way> CandidateSteps::ways(NetworkState const& state, Token const& token, UtcTime at,
                                      Observation const* heard) {
    auto result = delivery::ways(measure_.timeline, measure_.profile, state, token, at, heard);
    states_ += result.size();
    return result;
}

}  // namespace ssbroute::delivery

#include "delivery/history/missing.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <variant>

#include "delivery/simulation/decision.hpp"
#include "delivery/simulation/network.hpp"
#include "delivery/simulation/path_arbiter.hpp"

namespace ssbroute::delivery {
namespace {

// "Approximately one minute" is the longest wait for anything that is tried again; 64 seconds are reported,
// and none is precise.
constexpr Seconds longest_wait = 90;

// What comes again when something is tried again, and may be told again or not.
bool is_about_a_try(ObservationKind kind) {
    switch (kind) {
        case ObservationKind::delay:
        case ObservationKind::unreachable:
        case ObservationKind::claims:
        case ObservationKind::denies:
        case ObservationKind::no_answer:
        case ObservationKind::request_route: return true;
        default: return false;
    }
}

// Whether there was an occasion for the event when it happened.
bool was_reached(Candidate const& candidate, SendMessage const& send, UtcTime at) {
    auto const found = candidate.state.conversations.find(send.conversation);
    return found != candidate.state.conversations.end() && found->second.reached_at &&
           *found->second.reached_at <= at;
}

class Rest {
public:
    Rest(CandidateSteps& steps, std::vector<std::size_t> const& conversations, Progress const& progress)
        : steps_(steps), conversations_(conversations), progress_(progress) {}

    std::optional<Observation> first_missing(Candidate candidate) {
        if (!candidate.untold.empty()) return candidate.untold.front();
        for (auto const event : events_left(candidate.state)) {
            if (auto found = missing_until(candidate, events()[event].at)) return found;
            happen(candidate, event);
            if (!candidate.untold.empty()) return candidate.untold.front();
        }
        return missing_until(candidate, measure().timeline.end());
    }

private:
    [[nodiscard]] Measure const& measure() const { return steps_.measure(); }
    [[nodiscard]] std::vector<Event> const& events() const { return measure().timeline.events(); }

    // What is left of the timeline for these conversations, in time.
    [[nodiscard]] std::vector<std::size_t> events_left(NetworkState const& state) const {
        auto const& index = measure().index;
        std::vector<std::size_t> result(
            std::lower_bound(index.changes.begin(), index.changes.end(), state.events), index.changes.end());
        for (auto const conversation : conversations_) {
            auto const& sends = index.sends[conversation];
            for (auto const side : {SentBy::initiator, SentBy::target})
                for (auto i = sent(conversation, side).next; i < sends.size(); ++i)
                    if (index.messages.send(sends[i]).sent_by == side) result.push_back(sends[i]);
            for (auto const event : index.acknowledgements[conversation])
                if (!progress_.acknowledged.contains(event)) result.push_back(event);
        }
        std::sort(result.begin(), result.end());
        return result;
    }

    [[nodiscard]] Progress::Sent sent(std::size_t conversation, SentBy side) const {
        auto const found = progress_.sent.find({conversation, side});
        return found == progress_.sent.end() ? Progress::Sent{} : found->second;
    }

    void happen(Candidate& candidate, std::size_t number) {
        auto const& event = events()[number];
        if (auto const* send = std::get_if<SendMessage>(&event.kind)) {
            if (send->sent_by == SentBy::target && !was_reached(candidate, *send, event.at)) return;
            auto const begun = sent(send->conversation, send->sent_by);
            auto const& sends = measure().index.sends[send->conversation];
            bool const is_begun = begun.next < sends.size() && sends[begun.next] == number;
            steps_.send_one(candidate, number,
                            send->count
                                ? fmt::format("{}-{}", send->message, is_begun ? begun.repeated + 1 : 1)
                                : send->message);
        } else if (auto const* acknowledgement = std::get_if<Acknowledge>(&event.kind)) {
            if (candidate.has_received(acknowledgement->message, event.at))
                steps_.acknowledge(candidate, event);
        } else {
            steps_.happen_at(candidate, number);
        }
    }

    std::optional<Observation> missing_until(Candidate& candidate, UtcTime end) {
        auto& state = candidate.state;
        while (true) {
            steps_.count_state();
            PathArbiter arbiter(measure().profile);
            Moment now(measure().timeline, measure().profile, state, arbiter);
            bool is_first = false;
            if (!state.flights.empty()) {
                auto flight = std::move(state.flights.front());
                state.flights.pop_front();
                is_first = flight.occasion == Occasion::sent;
                if (flight.occasion == Occasion::request_ended && !is_last_change(state, flight) &&
                    !is_overdue(state, *flight.since, end))
                    continue;
                state.now = std::max(state.now, flight.since.value_or(state.now));
                decide(now, std::move(flight));
            } else {
                auto const place = first_overdue(state, end);
                if (place == state.waiting.end()) return std::nullopt;
                auto waiting = std::move(place->second);
                state.now = std::max(state.now, place->first.first);
                is_first = waiting.what == WaitingFor::lifetime;
                state.waiting.erase(place);
                stop_waiting(now, std::move(waiting));
            }
            for (auto& one : now.take())
                if (!may_be_left_out(one) && (is_first || !is_about_a_try(one.kind))) return std::move(one);
        }
    }

    [[nodiscard]] std::map<WaitingKey, Waiting>::iterator first_overdue(NetworkState& state,
                                                                        UtcTime end) const {
        return std::find_if(state.waiting.begin(), state.waiting.end(), [&](auto const& one) {
            auto const due = one.first.first;
            return one.second.what == WaitingFor::lifetime
                       ? due.after_seconds(measure().options.tolerance) <= end
                       : is_overdue(state, due, end);
        });
    }

    // Between two tries a change may go unnoticed: what it makes possible is overdue once the next try is.
    [[nodiscard]] bool is_overdue(NetworkState const& state, UtcTime due, UtcTime end) const {
        auto const* change = last_change(state);
        return std::max(due, change == nullptr ? due : change->at).after_seconds(longest_wait) <= end;
    }

    // DYNAMIC-1 lets no time pass between the end of a request and the matching. If the network has changed
    // since, nobody knows which of its states that met.
    [[nodiscard]] bool is_last_change(NetworkState const& state, Flight const& after_request) const {
        auto const* change = last_change(state);
        return change != nullptr && std::holds_alternative<RequestEnded>(change->kind) &&
               change->at == after_request.since;
    }

    [[nodiscard]] Event const* last_change(NetworkState const& state) const {
        auto const& changes = measure().index.changes;
        auto const next = std::lower_bound(changes.begin(), changes.end(), state.events);
        return next == changes.begin() ? nullptr : &events()[*(next - 1)];
    }

    CandidateSteps& steps_;
    std::vector<std::size_t> const& conversations_;
    Progress const& progress_;
};

}  // namespace

std::optional<Observation> first_missing(CandidateSteps& steps, std::vector<std::size_t> const& conversations,
                                         Progress const& progress, Candidate candidate) {
    return Rest(steps, conversations, progress).first_missing(std::move(candidate));
}

}  // namespace ssbroute::delivery

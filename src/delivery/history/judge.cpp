#include "delivery/history/judge.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <unordered_set>
#include <utility>
#include <variant>

#include "delivery/history/candidate.hpp"
#include "delivery/history/missing.hpp"
#include "delivery/history/recorded_steps.hpp"
#include "delivery/simulation/decision.hpp"
#include "delivery/simulation/network.hpp"
#include "delivery/simulation/path_arbiter.hpp"

namespace ssbroute::delivery {
namespace {

// Whether two are the same but for their time. That somebody does not answer is one thing, whatever was
// wanted of him.
bool is_same(Observation const& a, Observation const& b) {
    auto const kind = [](Observation const& one) {
        return one.kind == ObservationKind::no_answer ? ObservationKind::unreachable : one.kind;
    };
    return kind(a) == kind(b) && a.part == b.part && a.message == b.message && a.instance == b.instance &&
           a.object == b.object;
}

// One of several observations; those that are delivered keep their order.
std::optional<std::size_t> place_in(History const& told, Observation const& one) {
    for (std::size_t i = 0; i < told.size(); ++i) {
        if (is_same(told[i], one)) return i;
        if (told[i].kind == ObservationKind::deliver && one.kind == ObservationKind::deliver)
            return std::nullopt;
    }
    return std::nullopt;
}

}  // namespace

// Conversations that bear on each other, and how the network may be as far as they are concerned.
class Judge::Group {
public:
    Group(Measure const& measure, std::size_t number, std::size_t& states)
        : measure_(measure),
          index_(measure.index),
          conversations_(measure.index.groups[number]),
          steps_(measure, states) {
        candidates_.push_back({Network(measure.timeline, measure.profile).start()});
    }

    // What would have been permitted instead; nothing if `one` is.
    std::optional<std::vector<Observation>> hear(Observation const& one, std::size_t event) {
        auto const latest = latest_cause_of(one);
        auto const& events = measure_.timeline.events();
        if (latest < events[event].at) return std::vector<Observation>();
        for (auto& candidate : candidates_) steps_.settle(candidate, one.at);
        send_until(event, one);
        acknowledge_until(latest, one);

        auto next = after(candidates_, one);
        if (next.empty()) next = after_something_untold(one);
        if (next.empty()) return instead_of(one);
        candidates_ = std::move(next);
        return std::nullopt;
    }

    // The first thing that had to happen until the end of the timeline and was not heard.
    std::optional<Observation> missing() {
        std::optional<Observation> first;
        for (auto const& candidate : candidates_) {
            auto found = first_missing(steps_, conversations_, progress_, candidate);
            if (!found) return std::nullopt;
            if (!first) first = std::move(found);
        }
        return first;
    }

private:
    using Candidates = std::vector<Candidate>;

    // ---- what the timeline has sent and acknowledged

    // The message of `one`, and those that its side has sent before.
    void send_until(std::size_t event, Observation const& one) {
        auto const& wanted = index_.messages.send(event);
        auto const& sends = index_.sends[wanted.conversation];
        auto& done = progress_.sent[{wanted.conversation, wanted.sent_by}];
        for (; done.next < sends.size() && sends[done.next] <= event; ++done.next) {
            auto const& send = index_.messages.send(sends[done.next]);
            if (send.sent_by != wanted.sent_by) continue;
            if (!send.count) {
                send_one(sends[done.next], send.message);
                continue;
            }
            auto const until = sends[done.next] == event ? number_in(one.message) : *send.count;
            while (done.repeated < until)
                send_one(sends[done.next], fmt::format("{}-{}", send.message, ++done.repeated));
            if (done.repeated < *send.count) return;
            done.repeated = 0;
        }
    }

    void send_one(std::size_t event, std::string const& id) {
        for (auto& candidate : candidates_) steps_.send_one(candidate, event, id);
    }

    void acknowledge_until(UtcTime latest, Observation const& one) {
        if (one.part != Part::acknowledgement) return;
        auto const found = index_.acknowledgements_of.find(one.message);
        if (found == index_.acknowledgements_of.end()) return;
        for (auto const number : found->second) {
            auto const& event = measure_.timeline.events()[number];
            if (latest < event.at) return;
            if (progress_.acknowledged.insert(number).second)
                for (auto& candidate : candidates_)
                    if (candidate.has_received(one.message,
                                               event.at.after_seconds(measure_.options.tolerance)))
                        steps_.acknowledge(candidate, event);
        }
    }

    // ---- what follows from a candidate

    [[nodiscard]] bool varies(Candidate const& candidate, Observation const& one) const {
        auto const change = steps_.next_change(candidate.state);
        return one.kind == ObservationKind::expire ||
               (change && measure_.timeline.events()[*change].at <= latest_cause_of(one));
    }
    [[nodiscard]] UtcTime latest_cause_of(Observation const& one) const {
        return one.at.after_seconds(measure_.options.tolerance);
    }

    // Each candidate as it was a little earlier or later: changes of the network that have happened or not.
    Candidates variants(Candidate const& candidate, Observation const& one) {
        Candidates result{candidate};
        auto const latest = latest_cause_of(one);
        if (one.kind == ObservationKind::expire)
            steps_.end_lifetimes(result.front(), one.at, [&](UtcTime end) { return end <= latest; });
        while (auto const change = steps_.next_change(result.back().state)) {
            if (latest < measure_.timeline.events()[*change].at) break;
            auto next = result.back();
            steps_.happen_at(next, *change);
            result.push_back(std::move(next));
        }
        return result;
    }

    Candidates after(Candidates const& candidates, Observation const& one) {
        Candidates result;
        std::unordered_set<std::string> seen;
        auto const keep = [&](Candidate candidate) {
            // One alone is not compared with others.
            if (result.size() == 1) seen.insert(key_of(result.front()));
            if (result.empty() || seen.insert(key_of(candidate)).second)
                result.push_back(std::move(candidate));
        };
        for (auto const& candidate : candidates) {
            if (!varies(candidate, one)) {
                hear_as(candidate, one, keep);
                continue;
            }
            for (auto const& variant : variants(candidate, one)) hear_as(variant, one, keep);
        }
        return result;
    }

    template <typename Keep>
    void hear_as(Candidate const& candidate, Observation const& one, Keep const& keep) {
        if (auto const place = place_in(candidate.untold, one)) {
            auto told = candidate;
            told.untold.erase(told.untold.begin() + static_cast<std::ptrdiff_t>(*place));
            keep(std::move(told));
            return;
        }
        for (auto const& token : tokens(candidate.state, one.message, one.part))
            if (is_in_time(candidate.state, token, one)) follow(candidate, token, one, keep);
        if (one.kind == ObservationKind::delay) wait_with_conversation(candidate, one, keep);
    }

    template <typename Keep>
    void follow(Candidate const& candidate, Token const& token, Observation const& one, Keep const& keep) {
        for (auto& way : steps_.ways(candidate.state, token, one.at, &one)) {
            auto const place = place_in(way.told, one);
            if (!place) continue;
            Candidate next{std::move(way.after), candidate.untold};
            History rest;
            for (std::size_t i = 0; i < way.told.size(); ++i)
                if (i != *place && i >= way.repeated) rest.push_back(std::move(way.told[i]));
            next.add_untold(std::move(rest));
            keep(std::move(next));
        }
    }

    // DELAY-1 does not say how long: a message that is sent later may still wait with its conversation.
    template <typename Keep>
    void wait_with_conversation(Candidate const& candidate, Observation const& one, Keep const& keep) {
        for (auto const& token : tokens(candidate.state, one.message, Part::message)) {
            if (token.waiting) continue;
            Candidate next = candidate;
            next.state.now = one.at;
            PathArbiter arbiter(measure_.profile);
            Moment now(measure_.timeline, measure_.profile, next.state, arbiter, Steps::single);
            auto flight = next.state.flights[token.flight];
            if (!is_outgoing_message(flight) || flight.occasion != Occasion::sent) continue;
            auto const& delay = now.conversation(flight).delays[sender_of(now.message(flight))];
            if (!delay.until() || now.profile.answer<DelayedConversation>() != DelayedConversation::waits)
                continue;
            next.state.flights.erase(next.state.flights.begin() + static_cast<std::ptrdiff_t>(token.flight));
            now.follow_database(flight);
            flight.occasion = Occasion::due;
            now.tell(flight, ObservationKind::delay);
            now.leave_out_what_was_told(flight);
            now.wait(one.at, WaitingFor::matching, std::move(flight));
            if (place_in(now.take(), one)) keep(std::move(next));
        }
    }

    // What has arrived is decided about soon, and what is sent leaves soon. All else has no time that a
    // document gives.
    [[nodiscard]] bool is_in_time(NetworkState const& state, Token const& token,
                                  Observation const& one) const {
        if (token.waiting) return true;
        auto const& flight = state.flights[token.flight];
        if (!flight.since || flight.to_principal || flight.occasion != Occasion::sent) return true;
        if (flight.origin && flight.part != Part::message) return true;
        if (one.at <= flight.since->after_seconds(measure_.options.tolerance)) return true;
        return flight.origin && was_down(*flight.since, one.at, flight.at);
    }

    // Whether an instance was down some time in between.
    [[nodiscard]] bool was_down(UtcTime from, UtcTime to, InstanceNumber instance) const {
        auto const& events = measure_.timeline.events();
        auto const first = std::partition_point(events.begin(), events.end(),
                                                [&](Event const& event) { return event.at <= from; });
        if (measure_.timeline.after(static_cast<std::size_t>(first - events.begin()))
                .instance(instance)
                .reach == Reach::down)
            return true;
        return std::any_of(index_.changes.begin(), index_.changes.end(), [&](std::size_t change) {
            auto const& event = events[change];
            auto const* reach = std::get_if<InstanceReach>(&event.kind);
            return reach != nullptr && reach->instance == instance && from <= event.at && event.at <= to;
        });
    }

    Candidates after_something_untold(Observation const& one) {
        constexpr int most = 3;
        auto before = after_silence(candidates_, one);
        for (int i = 0; i < most && !before.empty(); ++i) {
            auto next = after(before, one);
            if (!next.empty()) return next;
            before = after_silence(before, one);
        }
        return {};
    }

    // What may have happened to the message without being told.
    Candidates after_silence(Candidates const& candidates, Observation const& one) {
        Candidates result;
        std::unordered_set<std::string> seen;
        for (auto const& candidate : candidates)
            for (auto const& token : tokens(candidate.state, one.message, std::nullopt))
                for (auto& way : steps_.ways(candidate.state, token, one.at)) {
                    bool is_silent = true;
                    for (std::size_t i = way.repeated; i < way.told.size(); ++i)
                        is_silent = is_silent && may_be_left_out(way.told[i]);
                    Candidate next{std::move(way.after), candidate.untold};
                    if (is_silent && seen.insert(key_of(next)).second) result.push_back(std::move(next));
                }
        return result;
    }

    // ---- what is said of a recording that is not permitted

    std::vector<Observation> instead_of(Observation const& one) {
        constexpr std::size_t most = 20;
        std::vector<Observation> result;
        auto const add_new = [&](Observation const& next) {
            if (result.size() < most &&
                std::none_of(result.begin(), result.end(),
                             [&](Observation const& known) { return is_same(known, next); }))
                result.push_back(next);
        };
        // What is on its way comes before what may be sent again.
        auto const look = [&](Candidate const& candidate, std::string const& message) {
            auto const all = tokens(candidate.state, message, std::nullopt);
            bool const is_on_its_way = !all.empty() && !all.front().waiting;
            for (auto const& token : all)
                if (!is_on_its_way || !token.waiting)
                    for (auto const& way : whole_ways(candidate, token, one.at))
                        if (!way.empty()) add_new(way.front());
        };
        for (auto const& candidate : candidates_) {
            for (auto const& untold : candidate.untold) add_new(untold);
            look(candidate, one.message);
        }
        if (!result.empty()) return result;
        for (auto const& candidate : candidates_)
            for (auto const& [number, message] : candidate.state.messages)
                if (result.size() < most) look(candidate, message.id);
        return result;
    }

    // As the network would go on by itself.
    std::vector<History> whole_ways(Candidate const& candidate, Token const& token, UtcTime at) {
        std::vector<History> result;
        PathArbiter arbiter(measure_.profile);
        do {
            auto state = candidate.state;
            state.now = at;
            Moment now(measure_.timeline, measure_.profile, state, arbiter);
            take(now, token, nullptr);
            if (!state.flights.empty() && state.flights.front().to_principal && now.take().empty()) {
                auto flight = std::move(state.flights.front());
                state.flights.pop_front();
                decide(now, std::move(flight));
            }
            result.push_back(now.take());
        } while (arbiter.move_on());
        return result;
    }

    Measure const& measure_;
    RecordingIndex const& index_;
    std::vector<std::size_t> const& conversations_;
    CandidateSteps steps_;
    Candidates candidates_;
    Progress progress_;
};

Judge::Judge(Timeline const& timeline, ProfileOverTime const& profile, JudgeOptions options)
    : measure_{timeline, profile, options, RecordingIndex(timeline)} {}
Judge::~Judge() = default;

Judge::Group& Judge::group_of(std::size_t conversation) {
    auto const number = measure_.index.group_of[conversation];
    auto& group = groups_[number];
    if (!group) group = std::make_unique<Group>(measure_, number, states_);
    return *group;
}

bool Judge::hear(Observation const& one) {
    if (check_) return false;
    auto const event = measure_.index.messages.event(one.message);
    auto instead = event ? group_of(measure_.index.messages.send(*event).conversation).hear(one, *event)
                         : std::optional<std::vector<Observation>>(std::in_place);
    // A recording without any choice needs a few states for each thing that is told.
    auto const most = measure_.options.states.value_or(100'000 + 100 * place_);
    if (states_ > most)
        check_ = Check{Check::Verdict::too_many_states, place_, {}};
    else if (instead)
        check_ = Check{Check::Verdict::not_permitted, place_, std::move(*instead)};
    ++place_;
    return !check_;
}

Check Judge::finish() {
    if (check_) return *check_;
    for (auto const& conversations : measure_.index.groups) {
        bool const is_used = std::any_of(conversations.begin(), conversations.end(),
                                         [&](std::size_t one) { return !measure_.index.sends[one].empty(); });
        if (!is_used) continue;
        if (auto missing = group_of(conversations.front()).missing())
            return {Check::Verdict::incomplete, place_, {std::move(*missing)}};
    }
    return {Check::Verdict::permitted, place_};
}

Check check(Timeline const& timeline, ProfileOverTime const& profile, History const& history,
            JudgeOptions options) {
    Judge judge(timeline, profile, options);
    for (auto const& one : history)
        if (!judge.hear(one)) break;
    return judge.finish();
}

}  // namespace ssbroute::delivery

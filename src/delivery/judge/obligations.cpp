#include "delivery/judge/obligations.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <set>
#include <string_view>
#include <utility>

#include "delivery/judge/connections.hpp"
#include "delivery/judge/effects.hpp"
#include "delivery/judge/omitted_arrivals.hpp"
#include "delivery/judge/omitted_retries.hpp"

namespace ssbroute::delivery::judge {
namespace {

struct Deadline {
    UtcTime at;
    std::string_view rule;
    std::string_view obligation;
};

// Where copies that await a retry may be. If both partners are the principal, the sender's copy may be at
// either of them until it takes a step.
std::set<InstanceNumber> possible_hosts(HistoryState const& state, Copies const& copies) {
    if (!copies.is_senders() || copies.has_logged_attempt()) return {copies.at};
    return state.chronology.hosts(*copies.origin, state.chronology.view_at(copies.retry->since));
}

// 90 seconds after the retry is due.
UtcTime deadline_after_wait(Parameters const& parameters, Copies const& copies) {
    auto const attempts = copies.is_senders() ? copies.departures.value_or(copies.attempts) : copies.attempts;
    auto wait = copies.is_delayed() || parameters.resend_after.empty()
                    ? parameters.match_again_after
                    : parameters.wait_after(std::max<std::size_t>(attempts, 1) - 1);
    if (copies.retry->follows_delay) wait = std::max(wait, parameters.match_again_after);
    return copies.retry->since.after_seconds(wait + grace);
}

// 90 seconds after the change that calls for a retry, or the longest wait if that is more.
UtcTime deadline_after_change(Chronology const& time, UtcTime change) {
    return std::max(change.after_seconds(grace), time.latest(change.after_seconds(time.longest_wait())));
}

// Nothing unless the copy still awaits its first attempt because of a send window.
std::optional<UtcTime> end_of_wait_for_window(HistoryState const& state, MessageRecord const& message,
                                              Copies const& copies) {
    if (!copies.retry || copies.retry->after != Retry::After::window) return std::nullopt;
    return state.earlier_acknowledged_at(message, send_window);
}

// A recording that ends before the deadline of a missing step is too short, rather than incomplete.
bool postpones(HistoryState& state, MessageRecord const& message, UtcTime deadline) {
    if (deadline <= state.chronology.timeline().end()) return false;
    auto& latest = state.due_after_end.try_emplace(message.key, deadline).first->second;
    latest = std::max(latest, deadline);
    return true;
}

class DeadlineCheck {
public:
    DeadlineCheck(HistoryState& state, MessageRecord& message, Copies& copies, std::optional<UtcTime> now)
        : state_(state), time_(state.chronology), message_(message), copies_(copies), now_(now) {}

    std::optional<Violation> check_deadlines() {
        while (!copies_.fresh.empty() && (!now_ || first_step_deadline() < *now_)) {
            // Each copy is judged by the state at its arrival.
            DeadlineCheck at_arrival(state_, message_, copies_,
                                     std::min(copies_.fresh.begin()->first, horizon()));
            if (auto violation = at_arrival.check_waiting()) return violation;
            if (auto violation = check_oldest_fresh()) return violation;
        }
        return check_waiting();
    }

    UtcTime missed_retry_at() {
        auto const deadline = copies_.waiting > 0 && copies_.retry ? missed_retry() : std::nullopt;
        return deadline ? deadline->at : never();
    }

private:
    [[nodiscard]] bool has_passed(UtcTime deadline) const {
        return now_ ? deadline < *now_ : deadline <= time_.timeline().end();
    }
    [[nodiscard]] UtcTime horizon() const { return now_.value_or(time_.timeline().end()); }

    // The time from which the copies have no obligations.
    [[nodiscard]] UtcTime end() const {
        if (copies_.is_senders()) return state_.end_of_sender(message_);
        return std::min(state_.dialog(message_).expires, time_.next_crash(copies_.at, copies_.last_seen));
    }

    // Reports the step that would have moved the copy furthest.
    Violation missed(Deadline const& deadline, std::string_view when = "by") {
        auto candidates = candidate_steps(state_, message_, copies_, copies_.at, deadline.at);
        std::stable_partition(candidates.begin(), candidates.end(), [](CandidateStep const& one) {
            return one.effect == Effect::request_route || one.effect == Effect::receive_claim;
        });
        std::stable_partition(candidates.begin(), candidates.end(),
                              [](CandidateStep const& one) { return makes_progress(one.effect); });
        Violation violation{{deadline.rule},
                            fmt::format("{} was due {} {}", deadline.obligation, when, deadline.at.text())};
        suggest(state_, message_, candidates, violation.instead);
        if (violation.instead.size() > 1)
            violation.instead.erase(violation.instead.begin() + 1, violation.instead.end());
        return violation;
    }

    // ---- first steps

    [[nodiscard]] bool is_response() const { return copies_.origin && copies_.part != Part::message; }

    [[nodiscard]] UtcTime first_step_deadline() const {
        auto const arrival = copies_.fresh.begin()->first;
        auto const timeout = may_hang(arrival) ? time_.network_timeout() : 0;
        return time_.latest(arrival.after_seconds((is_response() ? grace : 0) + timeout));
    }

    // Whether an attempt at that time may have to wait for the network timeout.
    [[nodiscard]] bool may_hang(UtcTime at) const {
        if (time_.network_timeout() == 0) return false;
        auto const candidates = candidate_steps(state_, message_, copies_, copies_.at, at, Logged::no);
        return std::any_of(candidates.begin(), candidates.end(),
                           [](CandidateStep const& one) { return is_connection_failure(one.step.kind); });
    }

    // Whether the timeline ends, the instance goes down or the database leaves it before an attempt times
    // out.
    [[nodiscard]] bool may_be_interrupted(UtcTime begun) const {
        if (!may_hang(begun)) return false;
        auto const until = begun.after_seconds(time_.network_timeout());
        auto const input = state_.decision_input(message_, copies_);
        auto const host = state_.decisions.location(input, time_.view_at(begun));
        return (!now_ && time_.timeline().end() < until) || time_.may_be_down(host, begun, until) ||
               state_.decisions.location(input, time_.view_at(until)) != host;
    }

    // Part of MIRROR-2 and MIRROR-6. One failed query serves every copy that waits for the route.
    [[nodiscard]] bool shares_failed_query(UtcTime arrival) const {
        auto const candidates = candidate_steps(state_, message_, copies_, copies_.at, arrival, Logged::no);
        auto const may_fail = [&](UtcTime at) {
            return !state_.guarantees_progress(message_, copies_, at, 0);
        };
        return std::any_of(candidates.begin(), candidates.end(),
                           [&](CandidateStep const& one) {
                               return one.partner && state_.partners.has_failed_query(
                                                         one.partner->route, arrival, first_step_deadline());
                           }) &&
               (may_fail(arrival) || may_fail(arrival.after_seconds(-time_.network_timeout())));
    }

    // Part of SEND-1. A message may wait for its first attempt while one at least `size` places before it on
    // its side is unacknowledged.
    [[nodiscard]] bool may_wait_for_window(std::size_t size, UtcTime sent) const {
        return copies_.is_senders() && time_.earliest(sent) <= state_.earlier_acknowledged_at(message_, size);
    }

    // A smaller window explains a first attempt that never comes, or that comes once that window has opened.
    [[nodiscard]] bool may_have_small_window(UtcTime sent) const {
        for (std::size_t size = 1; size < send_window && may_wait_for_window(size, sent); ++size)
            if (!now_ || state_.earlier_acknowledged_at(message_, size) != never()) return true;
        return false;
    }

    std::optional<Violation> check_oldest_fresh() {
        auto const arrival = copies_.fresh.begin()->first;
        // Another copy that the instance holds absorbs this one.
        if (copies_.may_be_held) {
            copies_.start_waiting(arrival);
            return std::nullopt;
        }
        if (may_wait_for_window(send_window, arrival)) {
            copies_.start_waiting(arrival);
            copies_.retry = {Retry::After::window, arrival};
            return std::nullopt;
        }
        if (may_be_down(arrival) || is_excused(arrival) || may_be_replaced(arrival) ||
            may_be_interrupted(arrival)) {
            copies_.start_waiting(arrival);
            if (copies_.is_senders()) copies_.retry = {Retry::After::failure, arrival};
            return std::nullopt;
        }
        auto candidates = optional_candidates(state_, message_, copies_, arrival, is_receipt);
        if (candidates.empty() && copies_.part == Part::message) {
            // It may be the duplicate of an earlier copy whose arrival was left out too.
            assume_hold(state_, message_, copies_.at, arrival);
            if (copies_.is_senders()) assume_end_of_delay(state_, message_, arrival);
            candidates = optional_candidates(state_, message_, copies_, arrival, is_receipt);
        }
        if (candidates.empty() && !copies_.may_oldest_be_lost())
            candidates = optional_candidates(state_, message_, copies_, arrival,
                                             [](CandidateStep const&) { return true; });
        if (candidates.empty()) return check_without_step(arrival);
        record_step(state_, message_, candidates, candidates.front().step, Logged::no);
        return std::nullopt;
    }

    // The oldest fresh copy has taken no step, not even one that the history may omit.
    std::optional<Violation> check_without_step(UtcTime arrival) {
        bool const may_be_lost = copies_.may_oldest_be_lost();
        if (!copies_.fresh.empty() && shares_failed_query(arrival)) {
            copies_.start_waiting(arrival);
            copies_.may_be_held = copies_.part == Part::message;
            if (copies_.may_be_held && !may_be_lost) copies_.retry = {Retry::After::mirror_failure, arrival};
            return std::nullopt;
        }
        if (may_be_lost) {
            copies_.remove_oldest_fresh();
            return std::nullopt;
        }
        if (!now_ && is_response() && !copies_.fresh.empty() &&
            postpones(state_, message_, first_step_deadline())) {
            copies_.remove_oldest_fresh();
            return std::nullopt;
        }
        auto violation = missed(first_step(arrival), "at");
        if (!copies_.origin && !violation.instead.empty() &&
            violation.instead.front().kind == ObservationKind::forward)
            violation.rules = {id(RuleOverTime::forward_2)};
        if (may_have_small_window(arrival)) violation.reason += send_window_note();
        return violation;
    }

    // Whether the side ends, or an outage, move or failover may lose its response, before the first step is
    // due.
    [[nodiscard]] bool is_excused(UtcTime arrival) const {
        if (!copies_.origin) return false;
        if (copies_.is_senders()) return end() <= first_step_deadline();
        auto const side = time_.incarnation(*copies_.origin, time_.view_at(arrival));
        return state_.end_of_receiver(message_, side) <= first_step_deadline() ||
               arrival.after_seconds(grace) < time_.after_grace(side.database, arrival) ||
               time_.may_leave(side.database, copies_.at, arrival, arrival.after_seconds(grace));
    }

    // Whether the acknowledgement of another message may have been sent in place of this one.
    [[nodiscard]] bool may_be_replaced(UtcTime arrival) const {
        if (copies_.part != Part::acknowledgement) return false;
        auto& logs = state_.acknowledgements(message_).logs;
        return std::any_of(message_.receipts.begin(), message_.receipts.end(), [&](Receipt const& one) {
            return one.database.database == copies_.origin &&
                   logs[one.database].may_replace({arrival, one.step}, first_step_deadline(),
                                                  time_.earliest(message_.acknowledged_at));
        });
    }

    [[nodiscard]] bool has_acknowledge_event(UtcTime at) const {
        auto const events = time_.acknowledge_events(time_.id_of(message_.key));
        return std::any_of(events.begin(), events.end(),
                           [&](std::size_t event) { return time_.time_of(event) == at; });
    }

    // Part of FORWARD-2. An outage can lose a copy, unless it was over before the copy left or was created.
    [[nodiscard]] bool may_be_down(UtcTime arrival) const {
        auto const until = time_.earliest(first_step_deadline());
        // An outage that can have met the copy in flight has marked it as possibly lost.
        if (!copies_.origin)
            return copies_.may_oldest_be_lost() &&
                   time_.next_crash(copies_.at, arrival) <= time_.latest(until);
        // Only an event can create a copy at an instance that is down.
        bool const follows_step = copies_.part == Part::error ||
                                  (state_.parameters().acknowledgements == Acknowledgements::at_once &&
                                   !has_acknowledge_event(arrival));
        auto const may_lose = [&](InstanceNumber host, NetworkView view) {
            // The sender's copy survives an outage, so only an outage at the time of sending counts.
            if (copies_.is_senders()) return time_.network(view).instance(host).reach == Reach::down;
            if (follows_step && host == copies_.at)
                return time_.next_crash(host, arrival) <= time_.latest(until);
            return time_.may_be_down(host, arrival, until);
        };
        for (auto const view : time_.views(arrival, message_.key.event))
            for (auto const host : time_.hosts(*copies_.origin, view))
                if (may_lose(host, view)) return true;
        return false;
    }

    [[nodiscard]] Deadline first_step(UtcTime at) const {
        if (copies_.is_senders()) return {at, id(Rule::send_1), "the first attempt to route the message"};
        if (copies_.part == Part::message)
            return {at, id(RuleOverTime::forward_2), "a step for the message that arrived"};
        if (copies_.part == Part::error) return {at, id(RuleOverTime::forward_2), "a step for the error"};
        return {at, id(RuleOverTime::ack_1),
                copies_.origin ? "an acknowledgement" : "a step for the acknowledgement that arrived"};
    }

    // ---- later steps

    std::optional<Violation> check_waiting() {
        if (now_) copies_.remove_lapsed(*now_);
        if (copies_.waiting == 0) return std::nullopt;
        if (auto violation = missed_request()) return violation;
        if (auto const since = copies_.unfinished; since && !now_ && time_.latest(*since) < end() &&
                                                   !may_be_interrupted(*since) && !may_be_left_out(*since))
            return missed({*since, id(RuleOverTime::mirror_2), "sending to the principal"}, "at");
        // A retry's deadline lapses when the timeline ends, even if the history goes on.
        while (auto const deadline = copies_.retry ? missed_retry() : std::nullopt) {
            if (time_.timeline().end() < deadline->at) break;
            if (may_be_left_out(deadline->at)) {
                if (copies_.is_senders() && copies_.is_delayed()) --state_.side(message_).delayed_messages;
                copies_.retry.reset();
            } else if (!assume_unlogged_resend(deadline->at)) {
                return missed(*deadline);
            }
        }
        if (!copies_.is_senders() && now_) lose_in_outage(*now_);
        return std::nullopt;
    }

    bool may_be_left_out(UtcTime at) {
        return !optional_candidates(state_, message_, copies_, at, [](CandidateStep const&) {
                    return true;
                }).empty();
    }

    // A resend within the instance needs no step while it is a duplicate. If a change ends that before the
    // deadline, the wait for the next resend starts there.
    bool assume_unlogged_resend(UtcTime deadline) {
        auto& retry = *copies_.retry;
        if (retry.after != Retry::After::sending) return false;
        auto const times = retry_times(time_, retry.since, deadline);
        auto const last = std::find_if(times.rbegin(), times.rend(), [&](UtcTime at) {
            // Within the tolerance of a change, the previous state would count too.
            auto const settled = time_.latest(at).after_seconds(1);
            return !optional_candidates(state_, message_, copies_, settled, is_receipt).empty();
        });
        if (last == times.rend() || last == times.rbegin()) return false;
        retry.since = *std::prev(last);
        copies_.departures.reset();
        return true;
    }

    // Only the sender's copy is durable (FORWARD-2). A response may still leave its database after the
    // restart, or with the database before the outage.
    void lose_in_outage(UtcTime now) {
        if (copies_.origin ? !time_.may_be_down(copies_.at, copies_.last_seen, now)
                           : time_.earliest(now) <= time_.next_crash(copies_.at, copies_.last_seen))
            return;
        copies_.retry.reset();
        copies_.awaited_request.reset();
        auto const outage = time_.next_outage(copies_.at, time_.latest(copies_.last_seen).after_seconds(1));
        if (time_.earliest(now) <= outage.down) return;
        if (copies_.origin &&
            (time_.hosts(*copies_.origin, time_.view_at(outage.down)) != std::set{copies_.at} ||
             time_.earliest(now) <= time_.noticed(time_.after_grace(*copies_.origin, outage.down))))
            return;
        copies_.waiting = copies_.spare = 0;
        copies_.may_be_held = false;
    }

    // The first attempt that ends at MATCH-4 requests a route (DYNAMIC-1).
    std::optional<Violation> missed_request() {
        auto const since = copies_.owes_request;
        if (!since || (now_ && *now_ <= time_.latest(*since))) return std::nullopt;
        copies_.owes_request.reset();
        auto const* request =
            state_.requests.latest(copies_.at, state_.decision_input(message_, copies_).service);
        bool const is_made = request != nullptr && time_.earliest(*since) <= request->made;
        if (is_made || end() <= time_.latest(*since)) return std::nullopt;
        return missed({*since, id(RuleOverTime::dynamic_1), "a request to the dynamic routing service"},
                      "at");
    }

    std::optional<Deadline> missed_retry() {
        if (auto deadline = missed_match_at_request_end()) return deadline;
        if (auto const opened = end_of_wait_for_window(state_, message_, copies_)) {
            if (*opened == never()) return std::nullopt;
            copies_.retry->since = std::max(copies_.retry->since, *opened);
        }
        auto const retry = *copies_.retry;
        if (!has_passed(retry.since.after_seconds(grace))) return std::nullopt;
        // The retry is overdue only if the deadline has passed for every possible header and host.
        auto latest = retry.since;
        for (auto const& header : state_.headers(message_, copies_))
            for (auto const host : possible_hosts(state_, copies_)) {
                auto input = state_.decision_input(message_, copies_, header);
                input.at = host;
                latest = std::max(latest, retry_deadline(std::move(input)));
                if (!has_passed(latest) || end() <= latest) return std::nullopt;
            }
        if (retry.after == Retry::After::delay) {
            if (requests_at(latest))
                return Deadline{latest, id(RuleOverTime::dynamic_1), "another request for a route"};
            return Deadline{latest, id(RuleOverTime::delay_1), "matching the delayed message again"};
        }
        if (retry.after == Retry::After::mirror_failure)
            return Deadline{latest, id(RuleOverTime::mirror_6), "a retry of the mirrored route"};
        if (retry.after == Retry::After::window)
            return Deadline{latest, id(Rule::send_1), "the first attempt after the send window opened"};
        if (retry.after == Retry::After::sending)
            return Deadline{latest, id(RuleOverTime::ack_1), "a resend of the unacknowledged message"};
        if (copies_.origin) return Deadline{latest, id(RuleOverTime::ack_1), "a retry of the queued message"};
        return Deadline{latest, id(RuleOverTime::forward_2),
                        "a retry of the message that the forwarder holds"};
    }

    bool requests_at(UtcTime at, std::size_t preceding_events = 0) {
        auto const version = time_.views(at, preceding_events).front().version;
        auto const candidates = candidate_steps(state_, message_, copies_, copies_.at, at);
        return std::any_of(candidates.begin(), candidates.end(), [&](CandidateStep const& one) {
            return one.effect == Effect::request_route && version <= one.view.version;
        });
    }

    // The request ends when its dialog ends, and matching is then retried (DYNAMIC-1).
    std::optional<Deadline> missed_match_at_request_end() {
        if (!copies_.is_delayed()) return std::nullopt;
        auto const input = state_.decision_input(message_, copies_);
        auto const* request = state_.requests.latest(copies_.at, input.service);
        if (request == nullptr || request->first_end != request->last_end) return std::nullopt;
        auto const at = state_.requests.time_of(request->last_end);
        auto const since = copies_.retry->since;
        if (at <= since || !has_passed(now_ ? time_.latest(at) : at) || end() <= time_.latest(at))
            return std::nullopt;
        if (at <= identified_at() || time_.may_be_down(copies_.at, since, at)) return std::nullopt;
        auto const preceding_events = request->last_end + 1;
        for (auto const view : time_.views(at, preceding_events))
            if (state_.decisions.location(input, view) != copies_.at) return std::nullopt;
        if (!state_.guarantees_progress(message_, copies_, at, preceding_events) || may_hang(at))
            return std::nullopt;
        if (requests_at(at, preceding_events) &&
            state_.profile.answer<FruitlessRequest>() == FruitlessRequest::after_time_out)
            return std::nullopt;
        return Deadline{at, id(RuleOverTime::dynamic_1), "matching the message at the end of the request"};
    }

    // When the copies got their current headers.
    [[nodiscard]] UtcTime identified_at() const {
        bool const can_change = copies_.is_senders() && message_.sent_by == SentBy::initiator;
        return can_change ? state_.conversation(message_).identified_at : time_.timeline().start();
    }

    // A request stays at its instance, so its end does not resume a message whose database is elsewhere.
    [[nodiscard]] bool is_away_at_request_end(DecisionInput const& input) const {
        auto const* request = state_.requests.latest(copies_.at, input.service);
        if (request == nullptr) return false;
        auto const views =
            time_.views(state_.requests.time_of(request->first_end), message_.key.preceding_events());
        return std::any_of(views.begin(), views.end(), [&](NetworkView view) {
            return state_.decisions.location(input, view) != copies_.at;
        });
    }

    // A repeated delay is not a step, so the message may have joined a later request at another host of its
    // database.
    bool may_await_request_elsewhere(DecisionInput const& input, ProgressPeriod const& period) {
        auto const& periods = state_.decisions.progress_periods(input);
        return std::any_of(periods.begin(), periods.end(), [&](ProgressPeriod const& earlier) {
            if (earlier.instance == period.instance || period.begin < earlier.begin) return false;
            auto const* request = state_.requests.latest(earlier.instance, input.service);
            return request != nullptr && copies_.retry->since <= request->made;
        });
    }

    // The first deadline that falls into a progress period, or `never`. Those periods can depend on
    // the instance's latest request, so the times with and without it are searched separately.
    UtcTime retry_deadline(DecisionInput input) {
        auto const& requests = state_.requests;
        auto const& profile = state_.profile;
        auto const waits_for_request_end = [&] {
            return copies_.is_delayed() &&
                   profile.answer<WaitingForARequest>() == WaitingForARequest::request_end;
        };
        bool has_request = false;
        auto const without = first_deadline(input, [&](ProgressPeriod& period) {
            if (auto const* request = requests.latest(period.instance, input.service))
                period.begin = std::max(period.begin, requests.time_of(request->last_end));
            auto const others = requests.end_of_others(period.instance, input.service);
            if (period.begin < others && profile.answer(Reading::pending_request_for) ==
                                             static_cast<AnswerNumber>(PendingRequestFor::any_service))
                period.begin = *others;
            if (copies_.awaited_request && waits_for_request_end() &&
                (period.instance != copies_.at || is_away_at_request_end(input)))
                period.begin = never();
            if (copies_.is_delayed() && may_await_request_elsewhere(input, period) && waits_for_request_end())
                period.begin = never();
        });
        for (InstanceNumber i = 0; i < time_.timeline().instances().size() && !has_request; ++i)
            has_request = requests.latest(i, input.service) != nullptr;
        if (!has_request || waits_for_request_end()) return without;
        input.pending = input.service;
        return std::min(without, first_deadline(input, [&](ProgressPeriod& period) {
                            auto const* request = requests.latest(period.instance, input.service);
                            period.begin =
                                request == nullptr ? never() : std::max(period.begin, request->made);
                            if (request != nullptr)
                                period.end = std::min(period.end, requests.time_of(request->first_end));
                        }));
    }

    template <typename Narrow>
    UtcTime first_deadline(DecisionInput const& input, Narrow const& narrow) {
        auto const since = copies_.retry->since;
        auto const after_due = deadline_after_wait(state_.parameters(), copies_);
        auto const& periods = state_.decisions.progress_periods(input);
        auto next = std::partition_point(periods.begin(), periods.end(),
                                         [&](ProgressPeriod const& one) { return one.end <= after_due; });
        for (; next != periods.end() && next->begin < horizon(); ++next) {
            auto period = *next;
            period.begin = time_.noticed(period.begin);
            narrow(period);
            auto const unblocked = std::max(period.begin, identified_at());
            // If an attempt can have failed, the history does not show which interval is current.
            bool const is_interval_known = copies_.is_senders() && copies_.departures > 0U &&
                                           unblocked <= time_.time_of(message_.key.event);
            auto const deadline =
                is_interval_known
                    ? after_due
                    : std::max(after_due, deadline_after_change(time_, std::max(since, unblocked)));
            if (deadline < period.end) return deadline;
        }
        return never();
    }

    HistoryState& state_;
    Chronology const& time_;
    MessageRecord& message_;
    Copies& copies_;
    std::optional<UtcTime> now_;
};

}  // namespace

std::optional<Violation> check_deadlines(HistoryState& state, MessageRecord& message, Copies& copies,
                                         std::optional<UtcTime> now) {
    return DeadlineCheck(state, message, copies, now).check_deadlines();
}

UtcTime next_retry_deadline(HistoryState& state, MessageRecord& message) {
    auto first = never();
    for (auto& copies : message.copies)
        if (copies.part == Part::message)
            first = std::min(first, DeadlineCheck(state, message, copies, never()).missed_retry_at());
    return first;
}

std::optional<Violation> missing_release(HistoryState& state, MessageRecord const& message) {
    auto const& chronology = state.chronology;
    for (auto const& receipt : message.receipts) {
        if (receipt.delivered || receipt.is_stray || !receipt.is_certain) continue;
        auto const due = state.predecessor_delivered(message, receipt.database).value_or(never());
        auto const deadline = chronology.after_grace(receipt.database.database, due);
        if (state.end_of_receiver(message, receipt.database) <= chronology.latest(deadline) ||
            postpones(state, message, deadline))
            continue;
        auto const& place =
            chronology.network(chronology.view_at(due)).place(receipt.database.database, receipt.at);
        Observation const step{due, {}, {}, Part::message, ObservationKind::deliver, place.database};
        return Violation{{id(RuleOverTime::order_1)},
                         fmt::format("the delivery of the held message was due at {}", due.text()),
                         {step_for(state, message, place.instance, step)}};
    }
    return std::nullopt;
}

std::optional<Violation> missing_pin(HistoryState& state, MessageRecord const& message) {
    auto const& time = state.chronology;
    auto const& due = state.conversation(message).due_pin;
    if (!due || std::min(state.end_of(message.conversation), time.next_crash(due->at, due->step.at)) <=
                    time.latest(due->step.at))
        return std::nullopt;
    return Violation{{id(RuleOverTime::ack_1)},
                     fmt::format("the first acknowledgement pins the conversation, so `pin` was due at {}",
                                 due->step.at.text()),
                     {due->step}};
}

std::optional<Violation> missing_expiry(HistoryState& state, MessageRecord const& message) {
    auto const& chronology = state.chronology;
    auto const expires = state.dialog(message).expires;
    auto const queued = std::find_if(message.copies.begin(), message.copies.end(),
                                     [](Copies const& one) { return one.is_senders() && one.retry; });
    if (queued == message.copies.end()) return std::nullopt;
    if (chronology.earliest(expires) <= end_of_wait_for_window(state, message, *queued)) return std::nullopt;
    auto const deadline = std::max(deadline_after_wait(state.parameters(), *queued),
                                   deadline_after_change(chronology, chronology.noticed(expires)));
    if (chronology.timeline().end() < deadline ||
        std::min(state.side(message).expired_at, message.acknowledged_at) <= deadline ||
        chronology.earliest(expires) <= chronology.time_of(message.key.event))
        return std::nullopt;
    auto other_end =
        std::min(chronology.end_of(state.dialog(message).initiator), state.conversation(message).failed_at);
    if (message.sent_by == SentBy::target)
        other_end = std::min(other_end, state.end_of_target(message.conversation, message.sender));
    if (other_end <= deadline) return std::nullopt;
    auto instance = queued->at;
    for (auto const host : possible_hosts(state, *queued)) {
        instance =
            chronology.network(chronology.view_at(expires)).place(message.sender.database, host).instance;
        if (chronology.may_be_down(instance, expires, deadline)) return std::nullopt;
    }
    if (chronology.may_lack_principal(message.sender.database, expires, deadline)) return std::nullopt;
    return Violation{
        {id(RuleOverTime::loop_2)},
        fmt::format("the conversation's lifetime ended at {}, so the expiry was due by {}", expires.text(),
                    deadline.text()),
        {step_for(state, message, instance, {expires, {}, {}, Part::message, ObservationKind::expire})}};
}

Observation step_for(HistoryState const& state, MessageRecord const& message, InstanceNumber instance,
                     Observation step) {
    step.instance = state.chronology.timeline().instances()[instance].name;
    step.message = state.chronology.id_of(message.key);
    return step;
}

void suggest(HistoryState const& state, MessageRecord const& message,
             std::vector<CandidateStep> const& candidates, std::vector<Observation>& steps) {
    constexpr std::size_t most = 20;
    for (auto const& candidate : candidates) {
        if (candidate.broken_rule || candidate.is_alternative || steps.size() == most) continue;
        auto step = step_for(state, message, candidate.at, candidate.step);
        if (std::find(steps.begin(), steps.end(), step) == steps.end()) steps.push_back(std::move(step));
    }
}

}  // namespace ssbroute::delivery::judge

#include "delivery/judge/omitted_arrivals.hpp"

#include <algorithm>
#include <cstdint>

#include "delivery/judge/effects.hpp"
#include "delivery/judge/omitted_retries.hpp"

namespace ssbroute::delivery::judge {
namespace {

enum class Wanted : std::uint8_t { any_arrival, first_arrival };

class ArrivalSearch {
public:
    ArrivalSearch(HistoryState& state, MessageRecord& message, Copies& copies, InstanceNumber instance,
                  UtcTime now, UtcTime seen_at, Wanted wanted = Wanted::any_arrival)
        : state_(state),
          time_(state.chronology),
          message_(message),
          copies_(copies),
          instance_(instance),
          now_(now),
          seen_at_(seen_at),
          wanted_(wanted) {}

    // The candidates for an omitted arrival, or none.
    std::vector<CandidateStep> find() {
        if (copies_.part != Part::message || !copies_.exists_by(time_.latest(now_))) return {};
        auto candidates = unacknowledged_hold();
        if (candidates.empty())
            candidates =
                arrivals_at(copies_.fresh.empty() ? now_ : std::min(now_, copies_.fresh.begin()->first));
        // A copy that an outage might have lost may instead have been held when it arrived.
        if (candidates.empty() && !copies_.origin && !copies_.may_be_held && copies_.waiting > 0 &&
            copies_.last_arrival)
            candidates = arrivals_at(*copies_.last_arrival);
        if (!candidates.empty() || !may_be_retried()) return candidates;
        // A retry within the instance may have arrived in any recent state of the network.
        for (auto const at :
             retry_times(time_, std::max(copies_.last_seen, now_.after_seconds(-grace)), now_))
            if (candidates.empty()) candidates = arrivals_at(at);
        // A message that was taken to wait for the send window may instead have been held at once.
        if (candidates.empty() && copies_.is_senders() && copies_.last_arrival &&
            time_.earliest(*copies_.last_arrival) <= state_.earlier_acknowledged_at(message_, send_window))
            candidates = arrivals_at(*copies_.last_arrival);
        return candidates;
    }

    std::vector<CandidateStep> arrivals_at(UtcTime at) {
        return optional_candidates(state_, message_, copies_, at, [&](CandidateStep const& one) {
            return (wanted_ == Wanted::first_arrival ? is_first_arrival(one) : is_receipt(one)) &&
                   is_here(one);
        });
    }

private:
    [[nodiscard]] bool may_be_retried() const {
        return copies_.waiting > 0 && (copies_.origin || copies_.may_be_held);
    }
    [[nodiscard]] bool is_here(CandidateStep const& one) const {
        return state_.may_be_at(one.database.database, instance_, seen_at_);
    }
    [[nodiscard]] bool is_first_arrival(CandidateStep const& one) const {
        return is_receipt(one) && message_.receipt(one.database) == nullptr;
    }

    // The time from which an arrival may have gone without an acknowledgement: it needs an event, an outage
    // may have lost it, or the conversation ended before it was due.
    [[nodiscard]] UtcTime unacknowledged_from() const {
        if (state_.parameters().acknowledgements == Acknowledgements::by_event) return copies_.last_seen;
        auto const from = time_.earliest(copies_.last_seen);
        auto const excuse =
            std::min({time_.next_outage(copies_.at, from).down, time_.next_outage(instance_, from).down,
                      state_.end_of(message_.conversation)});
        return now_ < excuse ? never()
                             : std::max(copies_.last_seen, time_.earliest(excuse.after_seconds(-grace)));
    }

    // The first retry that can have been held in a new database without leaving any trace, however long ago.
    std::vector<CandidateStep> unacknowledged_hold() {
        if (!may_be_retried() || !copies_.fresh.empty()) return {};
        auto const since =
            std::max(unacknowledged_from(), copies_.searched_until.value_or(copies_.last_seen));
        if (now_ < since) return {};
        bool has_found_any = false;
        for (auto const at : retry_times(time_, since, now_)) {
            auto candidates =
                optional_candidates(state_, message_, copies_, at,
                                    [&](CandidateStep const& one) { return is_first_arrival(one); });
            has_found_any = has_found_any || !candidates.empty();
            if (!has_found_any) copies_.searched_until = at;
            std::erase_if(candidates, [&](CandidateStep const& one) { return !is_here(one); });
            if (candidates.empty()) continue;
            // The copy was still waiting until then, so an earlier `acknowledge` event does not apply.
            copies_.last_seen = std::max(copies_.last_seen, time_.earliest(at));
            return candidates;
        }
        return {};
    }

    HistoryState& state_;
    Chronology const& time_;
    MessageRecord& message_;
    Copies& copies_;
    InstanceNumber instance_;
    UtcTime now_;
    UtcTime seen_at_;
    Wanted wanted_;
};

}  // namespace

void assume_arrival(HistoryState& state, MessageRecord& message, Copies& copies, InstanceNumber instance,
                    UtcTime now, std::optional<UtcTime> seen_at) {
    auto const candidates =
        ArrivalSearch(state, message, copies, instance, now, seen_at.value_or(now)).find();
    if (!candidates.empty()) record_step(state, message, candidates, candidates.front().step, Logged::no);
}

void assume_hold(HistoryState& state, MessageRecord& message, InstanceNumber instance, UtcTime now) {
    for (auto& copies : message.copies) {
        auto const candidates =
            ArrivalSearch(state, message, copies, instance, now, now, Wanted::first_arrival).find();
        if (!candidates.empty()) record_step(state, message, candidates, candidates.front().step, Logged::no);
    }
}

void assume_held_resend(HistoryState& state, MessageRecord& message, InstanceNumber instance, UtcTime now) {
    auto const since = std::max(state.chronology.time_of(message.key.event), now.after_seconds(-grace));
    auto const until = std::min(now, message.acknowledged_at);
    if (state.parameters().resend_after.empty() || until < since) return;
    Copies resent{
        .part = Part::message, .origin = message.sender.database, .at = message.sent_at, .waiting = 1};
    ArrivalSearch search(state, message, resent, instance, now, now, Wanted::first_arrival);
    for (auto const at : retry_times(state.chronology, since, until))
        if (auto const candidates = search.arrivals_at(at); !candidates.empty())
            record_step(state, message, candidates, candidates.front().step, Logged::no);
}

void excuse_arrival(HistoryState& state, MessageRecord& message, Copies& copies, InstanceNumber instance,
                    UtcTime now) {
    if (!ArrivalSearch(state, message, copies, instance, now, now).find().empty()) copies.retry.reset();
}

}  // namespace ssbroute::delivery::judge

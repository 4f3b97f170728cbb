#include "delivery/judge/covered_messages.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <vector>

#include "delivery/judge/candidate_steps.hpp"
#include "delivery/judge/effects.hpp"
#include "delivery/judge/obligations.hpp"

namespace ssbroute::delivery::judge {
namespace {

class CoverSearch {
public:
    CoverSearch(HistoryState& state, MessageRecord const& message, InstanceNumber instance, UtcTime at)
        : state_(state), message_(message), instance_(instance), at_(at) {}

    bool finds_acknowledgement() {
        if (message_.receipts.empty()) return false;
        if (is_covered_by_past_arrival()) return true;
        // The sender may log the covered messages before the acknowledgement's own step, or omit that step.
        for (auto& [place, keys] : state_.acknowledgements(message_).index) {
            auto const& [origin, at] = place;
            // An acknowledgement within one instance arrives in its first step.
            bool const is_here = origin ? state_.may_be_at(*origin, instance_, at_) : at == instance_;
            if (is_here && finds_among(keys, origin)) return true;
        }
        return false;
    }

private:
    // Removes the messages whose acknowledgements are gone, so that no later search visits them.
    bool finds_among(std::set<MessageKey>& keys, std::optional<DatabaseNumber> origin) const {
        for (auto key = keys.begin(); key != keys.end();) {
            // A rollback can remove a message that is in the index.
            auto const found = state_.messages.find(*key);
            if (found == state_.messages.end()) {
                key = keys.erase(key);
                continue;
            }
            auto& other = found->second;
            bool is_gone = true;
            for (auto& copies : other.copies) {
                if (copies.part != Part::acknowledgement || copies.origin != origin ||
                    (!origin && copies.at != instance_))
                    continue;
                copies.remove_lapsed(at_);
                if (copies.is_empty()) continue;
                if (may_be_arriving(copies) && arrives_and_covers(other, copies)) return true;
                // An outage turns an overdue copy into a waiting one.
                if (may_be_arriving(copies) ||
                    state_.chronology.may_be_down(instance_, copies.fresh.begin()->first,
                                                  copies.fresh.rbegin()->first))
                    is_gone = false;
            }
            key = is_gone ? keys.erase(key) : std::next(key);
        }
        return false;
    }

    [[nodiscard]] bool is_covered_by_past_arrival() const {
        auto& logs = state_.acknowledgements(message_).logs;
        auto const latest = state_.chronology.latest(at_);
        return std::any_of(message_.receipts.begin(), message_.receipts.end(), [&](Receipt const& one) {
            return one.arrived <= latest &&
                   logs[one.database].covers({one.arrived, one.step}, state_.chronology.earliest(at_),
                                             latest);
        });
    }

    [[nodiscard]] bool may_be_arriving(Copies const& copies) const {
        return copies.origin || copies.waiting > 0 ||
               state_.chronology.earliest(at_) <= copies.fresh.rbegin()->first;
    }

    bool arrives_and_covers(MessageRecord& other, Copies& copies) const {
        if (!copies.exists_by(state_.chronology.latest(at_))) return false;
        auto candidates = candidate_steps(state_, other, copies, instance_, at_);
        std::erase_if(candidates, [&](CandidateStep const& one) { return !covers(one); });
        if (candidates.empty()) return false;
        record_acknowledgement_arrival(state_, other, candidates);
        require_pin(other, candidates);
        return true;
    }

    [[nodiscard]] bool covers(CandidateStep const& arrival) const {
        auto const* receipt = message_.receipt(arrival.header.acknowledger);
        return !arrival.broken_rule && confirms_delivery(arrival.step) && receipt != nullptr &&
               LogPosition{receipt->arrived, receipt->step} < departure_of(state_, arrival);
    }

    // Part of ACK-1. Covering a message neither replaces nor postpones the acknowledgement's own `pin`.
    void require_pin(MessageRecord const& other, std::vector<CandidateStep> const& arrivals) const {
        if (missing_pin(state_, message_) ||
            !std::all_of(arrivals.begin(), arrivals.end(),
                         [](CandidateStep const& one) { return one.step.kind == ObservationKind::pin; }))
            return;
        // A copy in transit may have been held without a step.
        bool const may_be_elsewhere = std::any_of(
            message_.copies.begin(), message_.copies.end(),
            [](Copies const& one) { return one.part == Part::message && !one.origin && !one.is_empty(); });
        state_.conversation(message_).due_pin =
            DuePin{instance_, step_for(state_, other, instance_, arrivals.front().step),
                   message_.receipts.size() > 1 || may_be_elsewhere};
    }

    HistoryState& state_;
    MessageRecord const& message_;
    InstanceNumber instance_;
    UtcTime at_;
};

}  // namespace

bool accept_as_covered(HistoryState& state, MessageRecord& message, InstanceNumber instance, UtcTime at) {
    if (!CoverSearch(state, message, instance, at).finds_acknowledgement()) return false;
    record_acknowledged(state, message, at);
    return true;
}

}  // namespace ssbroute::delivery::judge

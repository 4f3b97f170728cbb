#include "delivery/judge/covered_messages.hpp"

#include <algorithm>
#include <iterator>
#include <set>

#include "delivery/judge/candidate_steps.hpp"
#include "delivery/judge/effects.hpp"
#include "delivery/judge/omitted_arrivals.hpp"

namespace ssbroute::delivery::judge {
namespace {

class CoverSearch {
public:
    CoverSearch(HistoryState& state, MessageRecord const& message, InstanceNumber instance, UtcTime at)
        : state_(state), message_(message), instance_(instance), at_(at) {}

    bool finds_acknowledgement() {
        if (message_.receipts.empty()) return false;
        if (last_one_covers()) return true;
        // The sender may log the covered messages before the acknowledgement's own step, or omit that step.
        for (auto& [place, keys] : state_.side(message_).acknowledgement_index) {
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
            auto& other = state_.messages.at(*key);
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

    [[nodiscard]] bool last_one_covers() const {
        auto& logs = state_.side(message_).acknowledgements;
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
        record_acknowledgement_arrival(state_, other, candidate_steps(state_, other, copies, instance_, at_));
        return last_one_covers();
    }

    HistoryState& state_;
    MessageRecord const& message_;
    InstanceNumber instance_;
    UtcTime at_;
};

}  // namespace

bool is_covered(HistoryState& state, MessageRecord& message, InstanceNumber instance, UtcTime at) {
    CoverSearch search(state, message, instance, at);
    if (search.finds_acknowledgement()) return true;
    for (InstanceNumber host = 0; host < state.chronology.timeline().instances().size(); ++host)
        for (auto& copies : message.copies) assume_arrival(state, message, copies, host, at);
    return search.finds_acknowledgement();
}

}  // namespace ssbroute::delivery::judge

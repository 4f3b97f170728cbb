#include "delivery/judge/covered_messages.hpp"

#include <algorithm>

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
        if (last_one_covers()) return true;
        // The sender may log the covered messages before the acknowledgement's own step, or omit that step.
        for (auto& [key, other] : state_.messages) {
            if (other.conversation != message_.conversation || other.sent_by != message_.sent_by ||
                other.sender != message_.sender)
                continue;
            for (auto& copies : other.copies)
                if (may_be_arriving(copies) && arrives_and_covers(other, copies)) return true;
        }
        return false;
    }

private:
    [[nodiscard]] bool last_one_covers() const {
        auto& logs = state_.side(message_).acknowledgements;
        return std::any_of(message_.receipts.begin(), message_.receipts.end(), [&](Receipt const& one) {
            return logs[one.database].covers({one.arrived, one.step}, state_.chronology.earliest(at_));
        });
    }

    [[nodiscard]] bool may_be_arriving(Copies const& copies) const {
        if (copies.part != Part::acknowledgement || copies.is_empty()) return false;
        // An acknowledgement within one instance arrives in its first step.
        if (copies.origin) return state_.may_be_at(*copies.origin, instance_, at_);
        return copies.at == instance_ &&
               (copies.waiting > 0 || state_.chronology.earliest(at_) <= copies.fresh.rbegin()->first);
    }

    bool arrives_and_covers(MessageRecord& other, Copies& copies) const {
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

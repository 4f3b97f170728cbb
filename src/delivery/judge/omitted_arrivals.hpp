// A history may omit `hold` and `duplicate`, so the judge infers such an arrival when a later step needs it.
#pragma once

#include <optional>
#include <vector>

#include "delivery/judge/candidate_steps.hpp"
#include "delivery/judge/history_state.hpp"

namespace ssbroute::delivery::judge {

/// The wanted steps that the copies can have taken at that time without logging them.
template <typename Predicate>
std::vector<CandidateStep> optional_candidates(HistoryState& state, MessageRecord& message, Copies& copies,
                                               UtcTime at, Predicate const& is_wanted) {
    auto candidates = candidate_steps(state, message, copies, copies.at, at, Logged::no);
    std::erase_if(candidates, [&](CandidateStep const& one) {
        return one.broken_rule || !one.is_optional || !is_wanted(one);
    });
    return candidates;
}

inline bool is_receipt(CandidateStep const& candidate) { return candidate.effect == Effect::receive; }

/// Records an arrival by `now` that the history omitted, because a step at `instance` depends on it. The
/// database must be there at `seen_at`, or by default at `now`, but may have received the message elsewhere.
void assume_arrival(HistoryState& state, MessageRecord& message, Copies& copies, InstanceNumber instance,
                    UtcTime now, std::optional<UtcTime> seen_at = std::nullopt);

/// The same for a duplicate at `instance`, which only the first arrival in a database explains. Any copy may
/// have been held.
void assume_hold(HistoryState& state, MessageRecord& message, InstanceNumber instance, UtcTime now);

/// The same for a recent resend within the sender's instance, which may have been held before the message's
/// last attempt or its acknowledgement.
void assume_held_resend(HistoryState& state, MessageRecord& message, InstanceNumber instance, UtcTime now);

/// For a step that has another explanation too: keeps a copy that may have arrived, but requires no retry.
void excuse_arrival(HistoryState& state, MessageRecord& message, Copies& copies, InstanceNumber instance,
                    UtcTime now);

}  // namespace ssbroute::delivery::judge

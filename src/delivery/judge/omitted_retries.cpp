#include "delivery/judge/omitted_retries.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <set>

#include "delivery/judge/candidate_steps.hpp"

namespace ssbroute::delivery::judge {
namespace {

// The outcomes of an omitted retry that end its side's delay.
constexpr std::array ends_of_delay = {Effect::fail, Effect::drop, Effect::receive};

// The earliest time since the last logged attempt at which a retry of the copies can have had this effect.
std::optional<UtcTime> first_omitted_retry(HistoryState& state, MessageRecord& message, Copies& copies,
                                           UtcTime now, Effect effect) {
    auto const since = copies.retry ? copies.retry->since : copies.last_seen;
    if (copies.waiting == 0 || now <= since) return std::nullopt;
    // Only an optional resend can be dropped without a step.
    if (effect == Effect::drop && copies.retry) return std::nullopt;
    if (effect == Effect::receive && copies.is_delayed() && !state.matches_early) return std::nullopt;
    // The versions in `views` count only up to the last event that changed the network.
    auto const version =
        state.chronology.views(since, state.chronology.view_at(since).version).front().version;
    for (auto const at : retry_times(state.chronology, since, now)) {
        // A partner's denial does not make an attempt fail if the other partner accepts the message.
        if (effect == Effect::fail && state.guarantees_progress(message, copies, at, version)) continue;
        auto const candidates = candidate_steps(state, message, copies, copies.at, at, Logged::no);
        if (std::any_of(candidates.begin(), candidates.end(), [&](CandidateStep const& one) {
                return one.effect == effect && !one.broken_rule && !one.owes_request &&
                       (effect != Effect::receive || one.is_optional) && version <= one.view.version;
            }))
            return at;
    }
    return std::nullopt;
}

// The same for all the other messages of the same side.
std::optional<UtcTime> first_omitted_retry_of_side(HistoryState& state, MessageRecord const& message,
                                                   UtcTime now, Effect effect) {
    auto first = never();
    for (auto const event : state.dialog(message).sends(message.sent_by))
        for (auto next = state.messages.lower_bound({event, 1});
             next != state.messages.end() && next->first.event == event; ++next) {
            auto& other = next->second;
            if (other.key == message.key || other.sender != message.sender) continue;
            for (auto& copies : other.copies)
                if (copies.is_senders())
                    first = std::min(first,
                                     first_omitted_retry(state, other, copies, now, effect).value_or(first));
        }
    return first == never() ? std::nullopt : std::optional(first);
}

}  // namespace

std::set<UtcTime> retry_times(Chronology const& chronology, UtcTime since, UtcTime now) {
    std::set times = {since, now};
    auto const& phases = chronology.phases();
    auto phase = std::partition_point(phases.begin(), phases.end(),
                                      [&](Phase const& one) { return one.begin <= since; });
    for (; phase != phases.end() && phase->begin < now; ++phase) times.insert(phase->begin);
    return times;
}

void assume_delay(HistoryState& state, MessageRecord const& message, UtcTime now) {
    auto& side = state.side(message);
    if (!side.may_be_delayed())
        side.delayed_at = first_omitted_retry_of_side(state, message, now, Effect::delay);
}

void assume_end_of_delay(HistoryState& state, MessageRecord const& message, UtcTime now) {
    auto& side = state.side(message);
    for (auto const effect : ends_of_delay)
        if (side.delayed_at && !side.may_resume_silently)
            side.may_resume_silently = first_omitted_retry_of_side(state, message, now, effect).has_value();
}

void assume_last_retries(HistoryState& state, MessageRecord& message, Copies& copies, UtcTime now) {
    auto& side = state.side(message);
    auto const is_possible = [&](Effect effect) {
        return first_omitted_retry(state, message, copies, now, effect).has_value();
    };
    if (copies.is_delayed() || is_possible(Effect::delay)) {
        side.delayed_at = side.delayed_at.value_or(now);
        side.may_resume_silently = true;
    } else if (side.delayed_at && !side.may_resume_silently) {
        side.may_resume_silently = std::any_of(ends_of_delay.begin(), ends_of_delay.end(), is_possible);
    }
}

}  // namespace ssbroute::delivery::judge

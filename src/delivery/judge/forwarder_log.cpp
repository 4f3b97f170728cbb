#include "delivery/judge/forwarder_log.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace ssbroute::delivery::judge {

void ForwarderLog::record_wait(InstanceNumber instance, UtcTime at) {
    auto& first = forwarders_[instance].first_wait;
    first = std::min(first, at);
}

bool ForwarderLog::has_kept_message(InstanceNumber instance, UtcTime by) const {
    auto const found = forwarders_.find(instance);
    return found != forwarders_.end() && found->second.first_wait <= by;
}

void ForwarderLog::record_forward(InstanceNumber instance, std::size_t conversation, UtcTime at) {
    auto& log = forwarders_[instance];
    Forwards const first{conversation, log.discarded_conversations.contains({at, conversation})};
    auto& forwards = log.forwards.try_emplace(at, first).first->second;
    if (forwards.conversation != conversation) forwards = {};
    forwards.precede_discard = false;
}

void ForwarderLog::record_discard(InstanceNumber instance, std::size_t conversation, UtcTime at,
                                  std::vector<Observation> const& instead) {
    auto& log = forwarders_[instance];
    log.discards.try_emplace(at, instead);
    log.discarded_conversations.emplace(at, conversation);
    auto const same = log.forwards.find(at);
    if (same != log.forwards.end() && same->second.conversation == conversation)
        same->second.precede_discard = true;
}

// Part of FORWARD-2. A forwarder's memory is full for at most 90 seconds between two `forward` steps.
std::optional<Violation> ForwarderLog::missing_forward() const {
    for (auto const& [instance, log] : forwarders_)
        for (auto const& [first, unused] : log.discards) {
            auto const late = log.discards.upper_bound(first.after_seconds(grace));
            if (late == log.discards.end()) break;
            auto next = log.forwards.lower_bound(first);
            if (next != log.forwards.end() && next->first == first && next->second.precede_discard) ++next;
            if (next != log.forwards.end() &&
                (next->second.follow_discard ? next->first < late->first : next->first <= late->first))
                continue;
            return Violation{
                {id(RuleOverTime::forward_2)},
                fmt::format("the forwarder has only discarded copies since {}, so it had to pass "
                            "on the one at {}",
                            first.text(), late->first.text()),
                late->second};
        }
    return std::nullopt;
}

}  // namespace ssbroute::delivery::judge

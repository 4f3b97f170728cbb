#include "delivery/judge/forwarder_log.hpp"

#include <fmt/format.h>

namespace ssbroute::delivery::judge {

void ForwarderLog::record_discard(InstanceNumber instance, UtcTime at,
                                  std::vector<Observation> const& instead) {
    forwarders_[instance].discards.try_emplace(at, instead);
}

// Part of FORWARD-2. A forwarder's memory is full for at most 90 seconds between two `forward` steps.
std::optional<Violation> ForwarderLog::missing_forward() const {
    for (auto const& [instance, log] : forwarders_)
        for (auto const& [first, unused] : log.discards) {
            auto const late = log.discards.upper_bound(first.after_seconds(grace));
            if (late == log.discards.end()) break;
            auto const forward = log.forwards.lower_bound(first);
            if (forward != log.forwards.end() && *forward <= late->first) continue;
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

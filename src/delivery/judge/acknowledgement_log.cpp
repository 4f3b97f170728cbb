#include "delivery/judge/acknowledgement_log.hpp"

#include <algorithm>

namespace ssbroute::delivery::judge {

void AcknowledgementLog::record_departure(LogPosition left) {
    departures_.insert_or_assign(left.at, Departure{left.step, never()});
}

void AcknowledgementLog::record_arrival(LogPosition left, UtcTime at) {
    departures_.at(left.at).arrived = at;
    auto& newest = arrivals_.try_emplace(at, left).first->second;
    newest = std::max(newest, left);
}

// Part of ACK-1. An acknowledgement can cover every message that had reached the database when it left.
bool AcknowledgementLog::covers(LogPosition received, UtcTime since, UtcTime until) const {
    return std::any_of(arrivals_.lower_bound(since), arrivals_.upper_bound(until),
                       [&](auto const& arrival) { return received < arrival.second; });
}

// Part of ACK-1. An acknowledgement that arrived covers only the messages that the sender logged. One that
// was lost may have covered any.
bool AcknowledgementLog::may_replace(LogPosition received, UtcTime deadline, UtcTime acknowledged) const {
    for (auto next = departures_.lower_bound(received.at); next != departures_.end(); ++next) {
        auto const& [at, departure] = *next;
        if (deadline < at) return false;
        if (received < LogPosition{at, departure.step} && acknowledged <= departure.arrived) return true;
    }
    return false;
}

}  // namespace ssbroute::delivery::judge

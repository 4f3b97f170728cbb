#include "delivery/judge/request_log.hpp"

#include <algorithm>

namespace ssbroute::delivery::judge {

RequestLog::RequestLog(Chronology const& chronology)
    : chronology_(chronology), latest_(chronology.timeline().instances().size()) {
    auto const& timeline = chronology.timeline();
    for (InstanceNumber i = 0; i < latest_.size(); ++i)
        for (auto const& service : timeline.instances()[i].instance.pending_route_requests()) {
            auto const ends = chronology.request_ends(i, service);
            auto const end = ends.empty() ? timeline.events().size() : ends.front();
            latest_[i][service] = {count_++, timeline.start(), end, end};
        }
}

Request const& RequestLog::add(InstanceNumber instance, ServiceName const& service, UtcTime at,
                               std::size_t preceding_events) {
    std::optional<UtcTime> previous_end;
    if (auto const* previous = latest(instance, service)) {
        preceding_events = std::max(preceding_events, previous->first_end + 1);
        previous_end = time_of(previous->last_end);
    }
    auto const ends = chronology_.request_ends(instance, service);
    auto const first = std::partition_point(ends.begin(), ends.end(), [&](std::size_t event) {
        return event < preceding_events || time_of(event) < chronology_.earliest(at);
    });
    auto const last = std::partition_point(
        first, ends.end(), [&](std::size_t event) { return time_of(event) <= chronology_.latest(at); });
    auto const none = chronology_.timeline().events().size();
    return latest_[instance][service] = {count_++, at, first == ends.end() ? none : *first,
                                         last == ends.end() ? none : *last, previous_end};
}

Request const* RequestLog::latest(InstanceNumber instance, ServiceName const& service) const {
    auto const found = latest_[instance].find(service);
    return found == latest_[instance].end() ? nullptr : &found->second;
}

UtcTime RequestLog::time_of(std::size_t end) const {
    return end < chronology_.timeline().events().size() ? chronology_.time_of(end) : never();
}

bool RequestLog::is_certainly_pending(Request const& request, UtcTime at) const {
    return chronology_.latest(at) < time_of(request.first_end);
}

std::vector<std::optional<ServiceName>> RequestLog::pending(InstanceNumber instance,
                                                            ServiceName const& service, UtcTime at,
                                                            std::size_t preceding_events) const {
    auto const may_be_pending = [&](Request const& request) {
        return preceding_events <= request.last_end && chronology_.earliest(at) <= time_of(request.last_end);
    };
    std::vector<std::optional<ServiceName>> result;
    if (auto const* own = latest(instance, service); own != nullptr && may_be_pending(*own)) {
        result.emplace_back(service);
        if (is_certainly_pending(*own, at)) return result;
    }
    for (auto const& [other, request] : latest_[instance]) {
        if (other == service || !may_be_pending(request)) continue;
        result.emplace_back(other);
        if (is_certainly_pending(request, at)) return result;
    }
    result.emplace_back(std::nullopt);
    return result;
}

std::optional<UtcTime> RequestLog::end_of_others(InstanceNumber instance, ServiceName const& service) const {
    std::optional<UtcTime> result;
    for (auto const& [other, request] : latest_[instance])
        if (other != service) result = std::max(result, std::optional(time_of(request.last_end)));
    return result;
}

}  // namespace ssbroute::delivery::judge

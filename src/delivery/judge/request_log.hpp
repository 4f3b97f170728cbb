// The requests to the dynamic routing service that a history has shown (DYNAMIC-1).
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <vector>

#include "delivery/judge/chronology.hpp"

namespace ssbroute::delivery::judge {

/// A route request. A `request-ended` event within the tolerance may belong to this request or to an earlier
/// one, so the request's end is a range.
struct Request {
    /// Distinguishes it from earlier requests.
    std::size_t serial = 0;
    UtcTime made = never();
    /// The first event that may end it, and the event by which it has certainly ended. A number past the last
    /// event means never.
    std::size_t first_end = 0;
    std::size_t last_end = 0;
    /// When the previous request for the service had certainly ended, if there was one.
    std::optional<UtcTime> previous_end = std::nullopt;
};

class RequestLog {
public:
    explicit RequestLog(Chronology const& chronology);

    /// Records a `request-route` step that follows at least `preceding_events` events.
    Request const& add(InstanceNumber instance, ServiceName const& service, UtcTime at,
                       std::size_t preceding_events);
    /// The latest request for the service, or null.
    [[nodiscard]] Request const* latest(InstanceNumber instance, ServiceName const& service) const;
    /// The time of `first_end` or `last_end`.
    [[nodiscard]] UtcTime time_of(std::size_t end) const;
    [[nodiscard]] bool is_certainly_pending(Request const& request, UtcTime at) const;
    /// The values that `DecisionInput::pending` may have at that time.
    [[nodiscard]] std::vector<std::optional<ServiceName>> pending(InstanceNumber instance,
                                                                  ServiceName const& service, UtcTime at,
                                                                  std::size_t preceding_events) const;
    /// When the last request for any other service has certainly ended, if there was one.
    [[nodiscard]] std::optional<UtcTime> end_of_others(InstanceNumber instance,
                                                       ServiceName const& service) const;

private:
    Chronology const& chronology_;
    std::vector<std::map<ServiceName, Request>> latest_;
    std::size_t count_ = 0;
};

}  // namespace ssbroute::delivery::judge

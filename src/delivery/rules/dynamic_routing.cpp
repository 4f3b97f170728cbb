#include "delivery/rules/dynamic_routing.hpp"

#include <algorithm>
#include <utility>

namespace ssbroute::delivery {

RouteRequests::RouteRequests(std::vector<ServiceName> pending) : pending_(std::move(pending)) {
    std::sort(pending_.begin(), pending_.end());
    pending_.erase(std::unique(pending_.begin(), pending_.end()), pending_.end());
}

bool RouteRequests::is_pending(ServiceName const& service) const {
    return std::binary_search(pending_.begin(), pending_.end(), service);
}

// DYNAMIC-1. At most one request to the dynamic routing service is pending for each target service. The
// request ends when its dialog ends, and matching is then retried.
RequestAction dynamic_1(RequestEvent event, bool is_pending_for_service) {
    if (event == RequestEvent::route_needed && !is_pending_for_service) return RequestAction::request;
    if (event == RequestEvent::dialog_ended && is_pending_for_service) return RequestAction::match_again;
    return RequestAction::none;
}

// Part of DYNAMIC-1. Under fruitless-request=after-time-out, the end of a request does not start the next.
Asking RouteRequests::ask(ServiceName const& service, Occasion occasion, FruitlessRequest reading) {
    if (dynamic_1(RequestEvent::route_needed, is_pending(service)) != RequestAction::request)
        return Asking::waits;
    if (occasion == Occasion::request_ended && reading == FruitlessRequest::after_time_out)
        return Asking::asks_after_time_out;
    pending_.insert(std::lower_bound(pending_.begin(), pending_.end(), service), service);
    return Asking::asks;
}

// Part of DYNAMIC-1. Only the end of a pending request causes another matching attempt.
bool RouteRequests::end(ServiceName const& service) {
    bool const was_pending = std::erase(pending_, service) > 0;
    return dynamic_1(RequestEvent::dialog_ended, was_pending) == RequestAction::match_again;
}

}  // namespace ssbroute::delivery

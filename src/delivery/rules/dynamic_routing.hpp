// Requests to the dynamic routing service.
#pragma once

#include <cstdint>
#include <vector>

#include "delivery/rules/reading_over_time.hpp"
#include "model/service_name.hpp"

namespace ssbroute::delivery {

/// Why a conversation is matched.
enum class Occasion : std::uint8_t {
    /// For the first time.
    sent,
    /// After a time-out.
    due,
    /// Because the request that it waited for has ended.
    request_ended,
};

/// What follows when MATCH-4 delays a conversation and asks for a route.
enum class Asking : std::uint8_t {
    /// The request is sent.
    asks,
    /// One is pending for the service: this conversation waits with the others.
    waits,
    /// The answer did not help: the request is made again after the time-out.
    asks_after_time_out,
};

enum class RequestEvent : std::uint8_t { route_needed, dialog_ended };
enum class RequestAction : std::uint8_t { none, request, match_again };

RequestAction dynamic_1(RequestEvent event, bool is_pending_for_service);

/// The requests of one instance: at most one for a service.
class RouteRequests {
public:
    RouteRequests() = default;
    explicit RouteRequests(std::vector<ServiceName> pending);

    /// In order, each once.
    [[nodiscard]] std::vector<ServiceName> const& pending() const { return pending_; }
    [[nodiscard]] bool is_pending(ServiceName const& service) const;

    /// MATCH-4 asks for a route to `service`.
    Asking ask(ServiceName const& service, Occasion occasion, FruitlessRequest reading);
    /// The request's dialog has ended. Returns whether matching is retried.
    bool end(ServiceName const& service);

private:
    std::vector<ServiceName> pending_;
};

}  // namespace ssbroute::delivery

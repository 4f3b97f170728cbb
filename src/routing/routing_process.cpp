// Implements "Routing process description" and "Reply messages from a target service" of Microsoft's page
// "Service Broker Routing". The REPLY rules restate a paragraph of that page. The ENABLED rules come
// from other pages.
//
// Read this file first, and then routes_in_scope.cpp, finding_matching_routes.cpp, choosing_a_route.cpp,
// sending_on.cpp, locating_the_destination_service.cpp and enabled_databases.cpp.
#include "routing/routing_process.hpp"

#include <optional>
#include <utility>
#include <variant>

#include "routing/choosing_a_route.hpp"
#include "routing/decision.hpp"
#include "routing/enabled_databases.hpp"
#include "routing/finding_matching_routes.hpp"
#include "routing/locating_the_destination_service.hpp"
#include "routing/routes_in_scope.hpp"
#include "routing/sending_on.hpp"

namespace ssbroute {
namespace routing {

Outcome route_with(Decision const& decision, Routes routes) {
    // 1. Finding matching routes. MATCH-4 and MATCH-7 end the decision here.
    auto const matching = find_matching_routes(decision, routes);
    if (auto const* outcome = std::get_if<Outcome>(&matching)) return *outcome;

    for (std::optional<Routes> matched = std::get<Routes>(matching); matched;) {
        // 2. Choosing a route. Without one, CHOOSE-5 applies.
        auto const [chosen, considered] = choose_route(decision, *matched);
        if (chosen == nullptr) break;
        if (!chosen->address.is_local()) return send_on(decision, *chosen);

        // 3. Locating the destination service. If it is not found, LOCATE-4 can return to stage 2.
        if (auto const* found = locate_service(decision, chosen->broker_instance))
            return Deliver{found->name};
        matched = locate_4(decision, considered);
    }
    return choose_5(decision);
}

namespace {

// ENABLED-2. If the broker is disabled in the sending database, an outgoing message is delayed without
// matching.
std::optional<Outcome> enabled_2(Decision const& decision) {
    if (!decision.is_outgoing() || decision.scenario.origin()->broker == Broker::enabled) return std::nullopt;
    decision.observer.passed({Rule::enabled_2, DatabaseFound{*decision.scenario.origin()}});
    return Delay{};
}

// ENABLED-3. If the broker is disabled in msdb, an incoming message is dropped before the reply rule or
// matching applies.
std::optional<Outcome> enabled_3(Decision const& decision) {
    if (decision.is_outgoing() || decision.instance().msdb().broker == Broker::enabled) return std::nullopt;
    decision.observer.passed({Rule::enabled_3, DatabaseFound{decision.instance().msdb()}});
    return Drop{};
}

// REPLY-1. If an incoming message is from a target and carries the identifier of a database in this instance,
// it skips matching and is delivered by the LOCATE rules.
std::optional<Outcome> reply_1(Decision const& decision) {
    bool const is_reply = !decision.is_outgoing() && decision.message().sent_by == SentBy::target;
    if (!is_reply || !decision.identifier()) return std::nullopt;
    auto const* identified = database_with_identifier(decision, *decision.identifier());
    if (identified == nullptr) return std::nullopt;
    decision.observer.passed({Rule::reply_1, DatabaseFound{*identified}});

    if (auto const* found = locate_service(decision, std::nullopt)) return Deliver{found->name};
    decision.observer.passed({Rule::locate_4, Reason{"no route to go back to"}});
    return choose_5(decision);
}

}  // namespace

Outcome route(Decision const& decision) {
    if (auto const outcome = enabled_2(decision)) return *outcome;
    if (auto const outcome = enabled_3(decision)) return *outcome;
    if (auto const outcome = reply_1(decision)) return *outcome;

    // REPLY-2. Every other incoming message goes through the standard matching process, regardless of its
    // sender.
    return route_with(decision, live_routes(decision, table_in_scope(decision)));
}

}  // namespace routing

struct RoutingProcess::State {
    routing::ListCache::Log previous_run;
};

RoutingProcess::RoutingProcess(Scenario scenario)
    : scenario_(std::move(scenario)), state_(std::make_unique<State>()) {}

RoutingProcess::RoutingProcess(RoutingProcess&&) noexcept = default;
RoutingProcess& RoutingProcess::operator=(RoutingProcess&&) noexcept = default;
RoutingProcess::~RoutingProcess() = default;

Outcome RoutingProcess::run(Arbiter& arbiter, Observer& observer) {
    // The run takes the log, so that an arbiter or observer can safely start another run.
    routing::ListCache cache(arbiter, std::exchange(state_->previous_run, {}));
    auto outcome = routing::route({scenario_, cache, observer});
    state_->previous_run = cache.take_log();
    return outcome;
}

}  // namespace ssbroute

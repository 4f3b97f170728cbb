#include "conformance/results/usual_mistakes.hpp"

#include <array>
#include <fmt/format.h>
#include <utility>
#include <variant>
#include <vector>

#include "conformance/derived/route_kind.hpp"
#include "model/ascii.hpp"

namespace ssbroute::conformance {
namespace {

using generation::ScenarioParts;
using Routes = std::vector<Route>;

template <typename Change>
void change_routes(ScenarioParts& parts, Change change) {
    for (auto& database : parts.databases) change(database.routes);
}

template <typename IsRemoved>
void remove_routes(ScenarioParts& parts, IsRemoved is_removed) {
    change_routes(parts, [&](Routes& routes) { std::erase_if(routes, is_removed); });
}

// Hides each `loser` that matches the same messages as a live `winner`.
template <RouteDestination winner, RouteDestination loser>
void see_before(ScenarioParts& parts) {
    change_routes(parts, [&](Routes& routes) {
        for (auto const& first : Routes(routes)) {
            if (destination_of(first) != winner || (first.lifetime && first.lifetime <= parts.now)) continue;
            std::erase_if(routes, [&](Route const& route) {
                return destination_of(route) == loser && route.broker_instance == first.broker_instance &&
                       route.remote_service_name == first.remote_service_name;
            });
        }
    });
}

void see_no_lifetimes(ScenarioParts& parts) {
    change_routes(parts, [](Routes& routes) {
        for (auto& route : routes) route.lifetime.reset();
    });
}

void see_lower_case(ScenarioParts& parts) {
    auto const lowered = [](ServiceName const& name) {
        bool const is_dynamic_routing = ascii::equal_without_case(name.text(), dynamic_routing_service);
        return ServiceName(is_dynamic_routing ? dynamic_routing_service : ascii::lower(name.text()));
    };
    for (auto& database : parts.databases) {
        for (auto& service : database.services) service = lowered(service);
        for (auto& route : database.routes)
            if (route.remote_service_name) route.remote_service_name = lowered(*route.remote_service_name);
    }
    for (auto& service : parts.pending_route_requests) service = lowered(service);
    parts.message.to_service_name = lowered(parts.message.to_service_name);
}

void see_msdb_table(ScenarioParts& parts) {
    auto const routes = parts.database("msdb").routes;
    change_routes(parts, [&](Routes& others) { others = routes; });
}

// The address and mirror address of a send or forward; null for other outcomes.
std::pair<Address*, std::optional<Address>*> hop_addresses(Outcome& outcome) {
    if (auto* send = std::get_if<Send>(&outcome)) return {&send->address, &send->mirror_address};
    if (auto* forward = std::get_if<Forward>(&outcome)) return {&forward->address, &forward->mirror_address};
    return {nullptr, nullptr};
}

void report_no_mirror(Outcome& outcome) {
    if (auto const [address, mirror] = hop_addresses(outcome); address != nullptr) mirror->reset();
}

void report_mirror_first(Outcome& outcome) {
    auto const [address, mirror] = hop_addresses(outcome);
    if (address != nullptr && *mirror) std::swap(*address, **mirror);
}

void report_no_request(Outcome& outcome) {
    if (auto* delay = std::get_if<Delay>(&outcome)) delay->route_request = RouteRequest::none;
}

// In the order of the rules.
std::vector<UsualMistake> general_mistakes() {
    return {
        {Rule::scope_1, "outgoing messages used the routes in msdb", see_msdb_table},
        {Rule::expiry_1, "routes never expired", see_no_lifetimes},
        {Rule::expiry_1, "every route with a lifetime had expired",
         [](ScenarioParts& parts) {
             remove_routes(parts, [](Route const& route) { return route.lifetime.has_value(); });
         }},
        {Rule::name_1, "service names were case-insensitive", see_lower_case},
        {Rule::enabled_1, "databases with a disabled broker took part",
         [](ScenarioParts& parts) {
             // ENABLED-2 and ENABLED-3 cover the database that is searched first.
             for (auto& database : parts.databases)
                 if (&database != &parts.searched()) database.broker = Broker::enabled;
         }},
        {Rule::reply_1, "replies were routed like other messages",
         [](ScenarioParts& parts) { parts.message.sent_by = SentBy::initiator; }},
        {Rule::reply_1, "every message from outside were a reply",
         [](ScenarioParts& parts) { parts.message.sent_by = SentBy::target; }},
        {Rule::match_4, "no route were ever requested", nullptr, report_no_request},
        {Rule::match_4, "no route request were ever pending",
         [](ScenarioParts& parts) { parts.pending_route_requests.clear(); }},
        {Rule::choose_3, "network addresses came before LOCAL",
         see_before<RouteDestination::network, RouteDestination::local>},
        {Rule::choose_4, "TRANSPORT came before network addresses",
         see_before<RouteDestination::transport, RouteDestination::network>},
        {Rule::choose_4, "there were no TRANSPORT routes",
         [](ScenarioParts& parts) {
             remove_routes(parts, [](Route const& route) { return route.address.is_transport(); });
         }},
        {Rule::send_1, "the mirror address did not belong to the outcome", nullptr, report_no_mirror},
        {Rule::send_1, "only forwarded messages had a mirror address", nullptr,
         [](Outcome& outcome) {
             if (std::holds_alternative<Send>(outcome)) report_no_mirror(outcome);
         }},
        {Rule::send_1, "address and mirror address were swapped", nullptr, report_mirror_first},
        {Rule::forward_1, "forwarding were always active",
         [](ScenarioParts& parts) { parts.message_forwarding = MessageForwarding::enabled; }},
        {Rule::forward_2, "forwarding were never active",
         [](ScenarioParts& parts) { parts.message_forwarding = MessageForwarding::disabled; }},
        {Rule::loop_1, "the instance did not know its own addresses",
         [](ScenarioParts& parts) { parts.addresses.clear(); }},
    };
}

// A mistake that an implementation can make for some kinds of route only.
struct RouteMistake {
    Rule rule;
    // Completes a sentence that starts with a class of routes, as in "LOCAL routes never expired".
    std::string_view what;
    bool (*affects)(Route const&, Message const&);
    void (*see)(Route&, Message const&);
};

// The service that the route would wrongly match if names were compared ignoring case or by substring.
std::optional<ServiceName> confused_with(Route const& route, Message const& message) {
    if (!route.remote_service_name) return std::nullopt;
    auto const name = ascii::lower(route.remote_service_name->text());
    for (auto const& wanted : {message.to_service_name, ServiceName(dynamic_routing_service)}) {
        auto const other = ascii::lower(wanted.text());
        if (wanted == route.remote_service_name) return std::nullopt;
        if (name.find(other) != std::string::npos || other.find(name) != std::string::npos) return wanted;
    }
    return std::nullopt;
}

bool has_lifetime(Route const& route, Message const& /*message*/) { return route.lifetime.has_value(); }

bool has_other_identifier(Route const& route, Message const& message) {
    return route.broker_instance && message.to_broker_instance &&
           route.broker_instance != message.to_broker_instance;
}

constexpr std::array route_mistakes = {
    RouteMistake{Rule::expiry_1, "never expired", has_lifetime,
                 [](Route& route, Message const&) { route.lifetime.reset(); }},
    RouteMistake{Rule::expiry_1, "had expired whenever they have a lifetime", has_lifetime,
                 [](Route& route, Message const&) { route.lifetime = UtcTime::from_unix_seconds(0); }},
    RouteMistake{
        Rule::name_1, "matched similar service names",
        [](Route const& route, Message const& message) { return confused_with(route, message).has_value(); },
        [](Route& route, Message const& message) {
            route.remote_service_name = confused_with(route, message);
        }},
    RouteMistake{
        Rule::match_1, "matched any identifier", has_other_identifier,
        [](Route& route, Message const& message) { route.broker_instance = message.to_broker_instance; }},
};

UsualMistake made_for(RouteClass const& routes, RouteMistake const& mistake) {
    auto const applies = [=](Route const& route, Message const& message) {
        if (!mistake.affects(route, message)) return false;
        auto seen = route;
        mistake.see(seen, message);
        return routes.contains(seen);
    };
    return {mistake.rule, fmt::format("{} {}", routes.name, mistake.what), [=](ScenarioParts& parts) {
                change_routes(parts, [&](Routes& table) {
                    for (auto& route : table)
                        if (applies(route, parts.message)) mistake.see(route, parts.message);
                });
            }};
}

}  // namespace

std::span<UsualMistake const> usual_mistakes() {
    static auto const all = [] {
        auto mistakes = general_mistakes();
        for (auto const& mistake : route_mistakes)
            for (auto const& routes : route_classes) mistakes.push_back(made_for(routes, mistake));
        return mistakes;
    }();
    return all;
}

}  // namespace ssbroute::conformance

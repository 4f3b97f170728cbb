#include "conformance/strength/mistakes.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

#include "conformance/derived/route_kind.hpp"
#include "model/ascii.hpp"

namespace ssbroute::mutation {
namespace {

using generation::DatabaseParts;
using generation::ScenarioParts;
using Parts = ScenarioParts const&;

// ---- Comparisons of names

struct Comparison {
    std::string_view name;
    bool (*accepts)(std::string const& stored, std::string const& wanted);
};

constexpr std::array comparisons = {
    Comparison{"ignoring case", [](auto const& stored,
                                   auto const& wanted) { return ascii::equal_without_case(stored, wanted); }},
    Comparison{"by a stored prefix",
               [](auto const& stored, auto const& wanted) { return wanted.starts_with(stored); }},
    Comparison{"by a stored suffix",
               [](auto const& stored, auto const& wanted) { return wanted.ends_with(stored); }},
    Comparison{"by the wanted prefix",
               [](auto const& stored, auto const& wanted) { return stored.starts_with(wanted); }},
    Comparison{"by the wanted suffix",
               [](auto const& stored, auto const& wanted) { return stored.ends_with(wanted); }},
    Comparison{"ignoring trailing spaces",
               [](auto const& stored, auto const& wanted) { return stored == wanted + " "; }},
};

// ---- Mistakes about one route

// Changes the route, and returns whether it did.
using RouteChange = std::function<bool(Route&, Parts)>;

template <typename Value>
bool assign(Value& member, std::type_identity_t<Value> value) {
    return !(std::exchange(member, value) == value);
}

bool is_expired(Route const& route, Parts parts) { return route.lifetime && route.lifetime <= parts.now; }

bool matches(Route const& route, Parts parts) {
    auto const& message = parts.message;
    return !is_expired(route, parts) &&
           route.remote_service_name.value_or(message.to_service_name) == message.to_service_name &&
           (!route.broker_instance || !message.to_broker_instance ||
            route.broker_instance == message.to_broker_instance);
}

bool hide(Route& route) { return assign(route.remote_service_name, ServiceName("no such service")); }

RouteChange hidden_if(bool (*condition)(Route const&, Parts)) {
    return [=](Route& route, Parts parts) { return condition(route, parts) && hide(route); };
}

RouteChange lifetime_shifted(std::int64_t seconds) {
    return [=](Route& route, Parts parts) {
        if (!route.lifetime) return false;
        bool const was_expired = is_expired(route, parts);
        route.lifetime = route.lifetime->after_seconds(seconds);
        return was_expired != is_expired(route, parts);
    };
}

RouteChange name_compared(Comparison const& comparison) {
    return [=](Route& route, Parts parts) {
        if (!route.remote_service_name) return false;
        for (auto const& wanted : {parts.message.to_service_name, ServiceName(dynamic_routing_service)})
            if (comparison.accepts(route.remote_service_name->text(), wanted.text()))
                return assign(route.remote_service_name, wanted);
        return false;
    };
}

RouteChange identifier_compared_by(std::size_t digits) {
    return [=](Route& route, Parts parts) {
        auto const& wanted = parts.message.to_broker_instance;
        return wanted && route.broker_instance &&
               route.broker_instance->canonical().substr(0, digits) ==
                   wanted->canonical().substr(0, digits) &&
               assign(route.broker_instance, wanted);
    };
}

bool has_rival(Route const& route, Parts parts) {
    return std::ranges::any_of(parts.searched().routes, [&](Route const& other) {
        return other.name != route.name && matches(other, parts);
    });
}

std::vector<std::pair<std::string, RouteChange>> route_changes() {
    std::vector<std::pair<std::string, RouteChange>> changes = {
        {"overlooks", [](Route& route, Parts) { return hide(route); }},
        {"uses only as a last resort", hidden_if(has_rival)},
        {"ignores the lifetime of",
         [](Route& route, Parts parts) {
             return is_expired(route, parts) && assign(route.lifetime, std::nullopt);
         }},
        {"treats any lifetime as expired for",
         hidden_if([](Route const& route, Parts) { return route.lifetime.has_value(); })},
        {"expires a minute late", lifetime_shifted(60)},
        {"expires a minute early", lifetime_shifted(-60)},
        {"overflows after 2038 for", hidden_if([](Route const& route, Parts) {
             return route.lifetime && route.lifetime->unix_seconds() > INT32_MAX;
         })},
        {"treats as catch-all routes",
         [](Route& route, Parts) {
             return !route.broker_instance && assign(route.remote_service_name, std::nullopt);
         }},
        {"accepts any service name in",
         [](Route& route, Parts parts) {
             return assign(route.remote_service_name, parts.message.to_service_name);
         }},
        {"ignores the identifier of",
         [](Route& route, Parts) { return assign(route.broker_instance, std::nullopt); }},
        {"accepts any identifier in", identifier_compared_by(0)},
        {"compares only the start of the identifier of", identifier_compared_by(8)},
        {"compares as text the identifier of", hidden_if([](Route const& route, Parts parts) {
             auto const& wanted = parts.message.to_broker_instance;
             return wanted && route.broker_instance == wanted &&
                    route.broker_instance->text() != wanted->text();
         })},
        {"ignores the mirror address of",
         [](Route& route, Parts) { return assign(route.mirror_address, std::nullopt); }},
        {"swaps the addresses of",
         [](Route& route, Parts) {
             if (route.mirror_address) std::swap(route.address, *route.mirror_address);
             return route.mirror_address.has_value();
         }},
        {"treats as LOCAL", [](Route& route, Parts) { return assign(route.address, Address("LOCAL")); }},
    };
    for (auto const& comparison : comparisons)
        changes.emplace_back(fmt::format("compares names {} in", comparison.name), name_compared(comparison));
    return changes;
}

// ---- Subsets of routes that a mistake can be confined to

struct Subset {
    std::string name;
    std::function<bool(Route const&, std::vector<Route> const& table)> contains;
};

// A near miss of the dynamic routing service's name counts as a route to that service.
Route classified(Route route) {
    if (route.remote_service_name &&
        ascii::lower(route.remote_service_name->text()).find("servicebroker") != std::string::npos)
        route.remote_service_name = ServiceName(dynamic_routing_service);
    return route;
}

std::vector<Subset> subsets() {
    std::vector<Subset> all = {
        {"all routes", [](auto const&, auto const&) { return true; }},
        {"routes with a lifetime", [](auto const& route, auto const&) { return route.lifetime.has_value(); }},
        {"the first route", [](auto const& route, auto const& table) { return &route == &table.front(); }},
        {"the last route", [](auto const& route, auto const& table) { return &route == &table.back(); }},
    };
    for (auto const& routes : conformance::route_classes)
        all.push_back({std::string(routes.name), [&routes](Route const& route, auto const&) {
                           return routes.contains(classified(route));
                       }});
    for (auto const& kind : conformance::route_kinds)
        if (kind.id.find('-') != std::string_view::npos)
            all.push_back({fmt::format("{} routes", kind.id), [&kind](Route const& route, auto const&) {
                               return kind.contains(classified(route));
                           }});
    return all;
}

Mistake made_for(Subset const& subset, std::string const& name, RouteChange const& change) {
    return {fmt::format("{} {}", name, subset.name), [=](Parts parts) {
                std::optional<ScenarioParts> seen;
                auto const& table = parts.searched().routes;
                for (std::size_t i = 0; i < table.size(); ++i) {
                    if (!subset.contains(table[i], table)) continue;
                    auto route = table[i];
                    if (!change(route, parts)) continue;
                    if (!seen) seen = parts;
                    seen->searched().routes[i] = std::move(route);
                }
                return seen;
            }};
}

Mistake preferring(Subset const& subset) {
    return {"prefers " + subset.name, [=](Parts parts) -> std::optional<ScenarioParts> {
                auto const& table = parts.searched().routes;
                std::vector<Route> preferred;
                for (auto const& route : table)
                    if (subset.contains(route, table) && matches(route, parts)) preferred.push_back(route);
                if (preferred.empty() || preferred.size() == table.size()) return std::nullopt;
                auto seen = parts;
                seen.searched().routes = std::move(preferred);
                return seen;
            }};
}

Mistake searching_other_tables_for(Subset const& subset) {
    return {"searches other databases for " + subset.name, [=](Parts parts) {
                std::optional<ScenarioParts> seen;
                for (auto const& database : parts.databases)
                    for (auto const& route : database.routes) {
                        if (&database == &parts.searched() || !subset.contains(route, database.routes))
                            continue;
                        if (!seen) seen = parts;
                        generation::add_route(seen->searched(), route);
                    }
                return seen;
            }};
}

// ---- Mistakes about the instance and the message

Mistake in_scenario(std::string name, std::function<bool(ScenarioParts&)> change) {
    return {std::move(name), [change = std::move(change)](ScenarioParts parts) {
                return change(parts) ? std::optional(std::move(parts)) : std::nullopt;
            }};
}

Mistake in_databases(std::string name, std::function<bool(DatabaseParts&, Message const&)> change) {
    return in_scenario(std::move(name), [change = std::move(change)](ScenarioParts& parts) {
        return std::ranges::count_if(parts.databases,
                                     [&](DatabaseParts& one) { return change(one, parts.message); }) > 0;
    });
}

bool add_service(DatabaseParts& database, ServiceName const& service) {
    bool const is_new = !offers(database, service);
    if (is_new) database.services.push_back(service);
    return is_new;
}

std::vector<Mistake> other_mistakes() {
    std::vector<Mistake> mistakes = {
        in_scenario("always forwards",
                    [](auto& parts) { return assign(parts.message_forwarding, MessageForwarding::enabled); }),
        in_scenario(
            "never forwards",
            [](auto& parts) { return assign(parts.message_forwarding, MessageForwarding::disabled); }),
        in_scenario("does not know its own addresses",
                    [](auto& parts) { return assign(parts.addresses, {}); }),
        in_scenario("ignores pending requests",
                    [](auto& parts) { return assign(parts.pending_route_requests, {}); }),
        in_scenario("never requests a route",
                    [](auto& parts) {
                        return assign(parts.pending_route_requests, {parts.message.to_service_name});
                    }),
        in_scenario("ignores the conversation's identifier",
                    [](auto& parts) { return assign(parts.message.to_broker_instance, std::nullopt); }),
        in_scenario("treats every sender as an initiator",
                    [](auto& parts) { return assign(parts.message.sent_by, SentBy::initiator); }),
        in_scenario("treats every sender as a target",
                    [](auto& parts) { return assign(parts.message.sent_by, SentBy::target); }),
        in_scenario("always uses the routes in msdb",
                    [](auto& parts) {
                        parts.searched().routes = std::vector(parts.database("msdb").routes);
                        return parts.is_outgoing();
                    }),
        in_scenario("adds AutoCreatedLocal to every table",
                    [](auto& parts) {
                        generation::add_route(parts.searched(), {"", std::nullopt, std::nullopt, std::nullopt,
                                                                 Address("LOCAL"), std::nullopt});
                        return true;
                    }),
        in_databases("treats disabled brokers as enabled",
                     [](auto& database, auto const&) { return assign(database.broker, Broker::enabled); }),
        in_databases("finds the service in every database",
                     [](auto& database, auto const& message) {
                         return add_service(database, message.to_service_name);
                     }),
        in_databases("finds services only in the sending database",
                     [](auto& database, auto const& message) {
                         return database.name != message.origin_database && assign(database.services, {});
                     }),
        in_databases("overlooks the services of the sending database",
                     [](auto& database, auto const& message) {
                         return database.name == message.origin_database && assign(database.services, {});
                     }),
        in_databases("overlooks the services of msdb",
                     [](auto& database, auto const&) {
                         return database.name == "msdb" && assign(database.services, {});
                     }),
        in_databases(
            "does not know the identifiers of databases",
            [](auto& database, auto const&) { return assign(database.service_broker_guid, std::nullopt); }),
        in_databases("compares the identifiers of databases as text",
                     [](auto& database, auto const& message) {
                         auto const& wanted = message.to_broker_instance;
                         return wanted && database.service_broker_guid == wanted &&
                                database.service_broker_guid->text() != wanted->text() &&
                                assign(database.service_broker_guid, std::nullopt);
                     }),
    };
    for (auto const& comparison : comparisons)
        mistakes.push_back(in_databases(fmt::format("locates services {}", comparison.name),
                                        [=](DatabaseParts& database, Message const& message) {
                                            auto const& wanted = message.to_service_name;
                                            return std::ranges::any_of(database.services,
                                                                       [&](auto const& one) {
                                                                           return comparison.accepts(
                                                                               one.text(), wanted.text());
                                                                       }) &&
                                                   add_service(database, wanted);
                                        }));
    return mistakes;
}

}  // namespace

std::vector<Mistake> all_mistakes() {
    auto mistakes = other_mistakes();
    auto const changes = route_changes();
    for (auto const& subset : subsets()) {
        for (auto const& [name, change] : changes) mistakes.push_back(made_for(subset, name, change));
        mistakes.push_back(preferring(subset));
        mistakes.push_back(searching_other_tables_for(subset));
    }
    return mistakes;
}

}  // namespace ssbroute::mutation

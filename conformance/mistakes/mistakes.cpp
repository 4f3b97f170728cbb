#include "conformance/mistakes/mistakes.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>
#include <utility>
#include <variant>

#include "conformance/derived/route_kind.hpp"
#include "model/ascii.hpp"

namespace ssbroute::mistakes {
namespace {

using conformance::RouteDestination;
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

// Compares names ignoring case, and by substring.
bool confuse_similar_name(Route& route, Parts parts) {
    if (!route.remote_service_name) return false;
    auto const name = ascii::lower(route.remote_service_name->text());
    for (auto const& wanted : {parts.message.to_service_name, ServiceName(dynamic_routing_service)}) {
        auto const other = ascii::lower(wanted.text());
        if (name.find(other) != std::string::npos || other.find(name) != std::string::npos)
            return assign(route.remote_service_name, wanted);
    }
    return false;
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

// The name of a subset of routes follows `name`, and precedes the symptom: "LOCAL routes never expired".
struct RouteMistake {
    std::string name;
    RouteChange change;
    std::optional<Symptom> symptom = std::nullopt;
};

std::vector<RouteMistake> route_mistakes() {
    std::vector<RouteMistake> changes = {
        {"overlooks", [](Route& route, Parts) { return hide(route); }},
        {"uses only as a last resort", hidden_if(has_rival)},
        {"ignores the lifetime of",
         [](Route& route, Parts parts) {
             return is_expired(route, parts) && assign(route.lifetime, std::nullopt);
         },
         Symptom{Rule::expiry_1, "never expired"}},
        {"treats any lifetime as expired for",
         hidden_if([](Route const& route, Parts) { return route.lifetime.has_value(); }),
         Symptom{Rule::expiry_1, "had expired whenever they have a lifetime"}},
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
        {"accepts similar service names in", confuse_similar_name,
         Symptom{Rule::name_1, "matched similar service names"}},
        {"ignores the identifier of",
         [](Route& route, Parts) { return assign(route.broker_instance, std::nullopt); }},
        {"accepts any identifier in", identifier_compared_by(0),
         Symptom{Rule::match_1, "matched any identifier"}},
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
        changes.push_back({fmt::format("compares names {} in", comparison.name), name_compared(comparison)});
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

// The subsets that a report can name.
std::vector<Subset> broad_subsets() {
    std::vector<Subset> all = {{"routes", [](auto const&, auto const&) { return true; }}};
    for (auto const& routes : conformance::route_classes)
        all.push_back({std::string(routes.name), [&routes](Route const& route, auto const&) {
                           return routes.contains(classified(route));
                       }});
    return all;
}

std::vector<Subset> subsets() {
    auto all = broad_subsets();
    all.insert(all.end(), {
                              {"routes with a lifetime",
                               [](auto const& route, auto const&) { return route.lifetime.has_value(); }},
                              {"the first route",
                               [](auto const& route, auto const& table) { return &route == &table.front(); }},
                              {"the last route",
                               [](auto const& route, auto const& table) { return &route == &table.back(); }},
                          });
    for (auto const& kind : conformance::route_kinds)
        if (kind.id.find('-') != std::string_view::npos)
            all.push_back({fmt::format("{} routes", kind.id), [&kind](Route const& route, auto const&) {
                               return kind.contains(classified(route));
                           }});
    return all;
}

// The mistake affects the table that is searched first, and that of msdb if the message can come back
// (LOOP-1).
Mistake made_for(Subset const& subset, RouteMistake const& mistake) {
    auto const distort = [subset, change = mistake.change](Parts parts) {
        std::optional<ScenarioParts> seen;
        for (auto const& database : parts.databases) {
            if (&database != &parts.searched() && (database.name != "msdb" || parts.addresses.empty()))
                continue;
            for (std::size_t i = 0; i < database.routes.size(); ++i) {
                if (!subset.contains(database.routes[i], database.routes)) continue;
                auto route = database.routes[i];
                if (!change(route, parts)) continue;
                if (!seen) seen = parts;
                seen->database(database.name).routes[i] = std::move(route);
            }
        }
        return seen;
    };
    auto symptom = mistake.symptom;
    if (symptom) symptom->as_if = fmt::format("{} {}", subset.name, symptom->as_if);
    return {fmt::format("{} {}", mistake.name, subset.name), distort, std::move(symptom)};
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

Mistake in_scenario(std::string name, std::function<bool(ScenarioParts&)> change,
                    std::optional<Symptom> symptom = std::nullopt) {
    return {std::move(name),
            [change = std::move(change)](ScenarioParts parts) {
                return change(parts) ? std::optional(std::move(parts)) : std::nullopt;
            },
            std::move(symptom)};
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

// Hides each `loser` that matches the same messages as a live `winner`.
template <RouteDestination winner, RouteDestination loser>
bool choose_before(ScenarioParts& parts) {
    std::size_t hidden = 0;
    for (auto& database : parts.databases)
        for (auto const& first : std::vector(database.routes)) {
            if (conformance::destination_of(first) != winner || is_expired(first, parts)) continue;
            hidden += std::erase_if(database.routes, [&](Route const& route) {
                return conformance::destination_of(route) == loser &&
                       route.broker_instance == first.broker_instance &&
                       route.remote_service_name == first.remote_service_name;
            });
        }
    return hidden > 0;
}

bool remove_transport_routes(ScenarioParts& parts) {
    std::size_t removed = 0;
    for (auto& database : parts.databases)
        removed +=
            std::erase_if(database.routes, [](Route const& route) { return route.address.is_transport(); });
    return removed > 0;
}

bool lower_all_names(ScenarioParts& parts) {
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
    return true;
}

// ENABLED-2 and ENABLED-3 cover the database that is searched first.
bool enable_other_databases(ScenarioParts& parts) {
    return std::ranges::count_if(parts.databases, [&](DatabaseParts& database) {
               return &database != &parts.searched() && assign(database.broker, Broker::enabled);
           }) > 0;
}

std::vector<Mistake> other_mistakes() {
    std::vector<Mistake> mistakes = {
        in_scenario(
            "always forwards",
            [](auto& parts) { return assign(parts.message_forwarding, MessageForwarding::enabled); },
            Symptom{Rule::forward_1, "forwarding were always active"}),
        in_scenario(
            "never forwards",
            [](auto& parts) { return assign(parts.message_forwarding, MessageForwarding::disabled); },
            Symptom{Rule::forward_2, "forwarding were never active"}),
        in_scenario(
            "does not know its own addresses", [](auto& parts) { return assign(parts.addresses, {}); },
            Symptom{Rule::loop_1, "the instance did not know its own addresses"}),
        in_scenario(
            "ignores pending requests", [](auto& parts) { return assign(parts.pending_route_requests, {}); },
            Symptom{Rule::match_4, "no route request were ever pending"}),
        in_scenario(
            "never requests a route",
            [](auto& parts) { return assign(parts.pending_route_requests, {parts.message.to_service_name}); },
            Symptom{Rule::match_4, "there were no dynamic routing"}),
        in_scenario("ignores the conversation's identifier",
                    [](auto& parts) { return assign(parts.message.to_broker_instance, std::nullopt); }),
        in_scenario(
            "treats every sender as an initiator",
            [](auto& parts) { return assign(parts.message.sent_by, SentBy::initiator); },
            Symptom{Rule::reply_1, "replies were routed like other messages"}),
        in_scenario(
            "treats every sender as a target",
            [](auto& parts) { return assign(parts.message.sent_by, SentBy::target); },
            Symptom{Rule::reply_1, "every message from outside were a reply"}),
        in_scenario(
            "always uses the routes in msdb",
            [](auto& parts) {
                parts.searched().routes = std::vector(parts.database("msdb").routes);
                return parts.is_outgoing();
            },
            Symptom{Rule::scope_1, "outgoing messages used the routes in msdb"}),
        in_scenario("ignores the case of service names", lower_all_names,
                    Symptom{Rule::name_1, "service names were case-insensitive"}),
        in_scenario("locates services in disabled databases", enable_other_databases,
                    Symptom{Rule::enabled_1, "databases with a disabled broker took part"}),
        in_scenario("chooses network addresses before LOCAL",
                    choose_before<RouteDestination::network, RouteDestination::local>,
                    Symptom{Rule::choose_3, "network addresses came before LOCAL"}),
        in_scenario("chooses TRANSPORT before network addresses",
                    choose_before<RouteDestination::transport, RouteDestination::network>,
                    Symptom{Rule::choose_4, "TRANSPORT came before network addresses"}),
        in_scenario("does not support TRANSPORT", remove_transport_routes,
                    Symptom{Rule::choose_4, "there were no TRANSPORT routes"}),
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

// ---- Mistakes in the reported outcome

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

Mistake in_outcome(std::string name, void (*misreport)(Outcome&), Symptom symptom) {
    return {std::move(name), [](Parts) { return std::optional<ScenarioParts>(); }, std::move(symptom),
            misreport};
}

std::vector<Mistake> outcome_mistakes() {
    return {
        in_outcome("omits the route request", report_no_request,
                   {Rule::match_4, "no route were ever requested"}),
        in_outcome("omits the mirror address", report_no_mirror,
                   {Rule::send_1, "the mirror address did not belong to the outcome"}),
        in_outcome("omits the mirror address of a send",
                   [](Outcome& outcome) {
                       if (std::holds_alternative<Send>(outcome)) report_no_mirror(outcome);
                   },
                   {Rule::send_1, "only forwarded messages had a mirror address"}),
        in_outcome("reports the mirror address first", report_mirror_first,
                   {Rule::send_1, "address and mirror address were swapped"}),
    };
}

}  // namespace

std::vector<Mistake> all_mistakes() {
    auto mistakes = other_mistakes();
    auto const about_routes = route_mistakes();
    for (auto const& subset : subsets()) {
        for (auto const& mistake : about_routes) mistakes.push_back(made_for(subset, mistake));
        mistakes.push_back(preferring(subset));
        mistakes.push_back(searching_other_tables_for(subset));
    }
    return mistakes;
}

std::span<Mistake const> usual_mistakes() {
    static auto const usual = [] {
        auto mistakes = outcome_mistakes();
        std::ranges::move(other_mistakes(), std::back_inserter(mistakes));
        auto const about_routes = route_mistakes();
        for (auto const& subset : broad_subsets())
            for (auto const& mistake : about_routes) mistakes.push_back(made_for(subset, mistake));
        std::erase_if(mistakes, [](Mistake const& mistake) { return !mistake.symptom; });
        return mistakes;
    }();
    return usual;
}

}  // namespace ssbroute::mistakes

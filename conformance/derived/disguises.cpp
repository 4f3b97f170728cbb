#include "conformance/derived/disguises.hpp"

#include <fmt/format.h>
#include <utility>

#include "conformance/derived/near_misses.hpp"
#include "conformance/generation/substitution.hpp"
#include "model/ascii.hpp"

namespace ssbroute::conformance::derivation {
namespace {

using generation::DatabaseParts;

bool has_matching_route(Draft const& draft) {
    return !draft.candidates().empty() || draft.has(Rule::match_4);
}

bool any_case(Draft const& /*draft*/) { return true; }

// False if no rule on the case's path looks at the instance's databases, so that changing them tests nothing.
bool looks_at_databases(Draft const& draft) {
    auto const candidates = draft.candidates();
    return candidates.empty() || draft.may_loop() ||
           std::ranges::any_of(candidates, [](Route const& route) { return route.address.is_local(); });
}

// The identifier that LOCATE-1 would use.
std::optional<BrokerIdentifier> wanted_identifier(Draft const& draft) {
    if (draft.identifier()) return draft.identifier();
    for (auto const& route : draft.candidates())
        if (route.address.is_local()) return route.broker_instance;
    return std::nullopt;
}

void respell(std::optional<BrokerIdentifier>& identifier) {
    if (identifier && identifier->is_guid())
        identifier = BrokerIdentifier("{" + with_other_case(identifier->canonical()) + "}");
}

// The network addresses that the first table can send or forward the message to.
std::vector<Address> next_hops(Draft const& draft) {
    std::vector<Address> hops;
    for (auto const& route : draft.candidates()) {
        auto const hop =
            route.address.is_transport() ? Address::that_begins(draft.service().text()) : route.address;
        if (hop && hop->is_network()) hops.push_back(*hop);
    }
    return hops;
}

// The same host with another port, and longer hosts with the same port.
std::vector<Address> similar_addresses(Address const& address) {
    auto const text = address.canonical();
    auto const host = text.substr(6, text.rfind(':') - 6);
    auto const port = text.substr(text.rfind(':') + 1);
    std::vector<Address> similar = {
        Address(fmt::format("TCP://{}:{}", host, port == "14022" ? "4022" : "14022"))};
    if (host.starts_with('[')) return similar;
    similar.emplace_back(fmt::format("TCP://{}.org:{}", host, port));
    similar.emplace_back(fmt::format("TCP://x{}:{}", host, port));
    return similar;
}

}  // namespace

// EXPIRY-1. The late lifetime does not fit in 32 bits of seconds, and has an earlier month and time of day.
Transformation future_lifetimes(Expires expires) {
    bool const is_soon = expires == Expires::soon;
    std::int64_t const seconds = is_soon ? 1 : (std::int64_t{90} * 365 - 40) * 86'400 - 3'661;
    return {
        is_soon ? "expiring-soon" : "expiring-late",
        is_soon ? "the routes expire in a second" : "the routes expire in 90 years", Rule::expiry_1,
        has_matching_route, [seconds](Draft& draft) {
            auto const lifetime = draft.fix_now().after_seconds(seconds);
            draft.change_routes([&](Route& route) { route.lifetime = route.lifetime.value_or(lifetime); });
        }};
}

Transformation with_lifetimes(Transformation transformation, WhichRoutes which) {
    transformation.id += "-with-lifetimes";
    transformation.description += ", and the routes have a future lifetime";
    transformation.apply = [which, apply = std::move(transformation.apply)](Draft& draft) {
        std::set<std::string> exempt;
        if (which == WhichRoutes::added)
            draft.change_routes([&](Route const& route) { exempt.insert(route.name); });
        apply(draft);
        auto const lifetime = draft.fix_now().after_seconds(86'400);
        draft.change_routes([&](Route& route) {
            if (!route.lifetime && !exempt.contains(route.name)) route.lifetime = lifetime;
        });
    };
    return transformation;
}

// GUIDs are equal regardless of case and braces.
Transformation respelled_identifiers(Respelled side) {
    if (side == Respelled::message)
        return {"respelled-message-id", "the conversation's identifier is in upper case and braces",
                std::nullopt,
                [](Draft const& draft) {
                    return draft.identifier() && (draft.has(Rule::match_1) || draft.may_end_in<Deliver>());
                },
                [](Draft& draft) { respell(draft.scenario.message.to_broker_instance); }};
    return {"respelled-instance-ids",
            "the identifiers of routes, or else of databases, are in upper case and braces", std::nullopt,
            [](Draft const& draft) {
                return (draft.identifier() && draft.has(Rule::match_1)) || draft.has(Rule::locate_1);
            },
            [](Draft& draft) {
                if (draft.has(Rule::match_1) || draft.has(Rule::match_3))
                    draft.change_routes([](Route& route) { respell(route.broker_instance); });
                else
                    for (auto& database : draft.scenario.databases) respell(database.service_broker_guid);
            }};
}

Transformation without_braces(Transformation transformation) {
    transformation.id += "-without-braces";
    transformation.description =
        transformation.description.substr(0, transformation.description.rfind(" and braces"));
    transformation.apply = [apply = std::move(transformation.apply)](Draft& draft) {
        apply(draft);
        generation::for_each_identifier(draft.scenario, [](BrokerIdentifier& one) {
            if (one.is_guid() && one.text().starts_with('{'))
                one = BrokerIdentifier(one.text().substr(1, 36));
        });
    };
    return transformation;
}

// Addresses are equal regardless of case.
Transformation respelled_addresses() {
    return {"respelled-addresses", "LOCAL, TRANSPORT and the instance's addresses are in another case",
            std::nullopt,
            [](Draft const& draft) {
                return draft.has(Rule::loop_1) ||
                       std::ranges::any_of(draft.candidates(),
                                           [](Route const& route) { return !route.address.is_network(); });
            },
            [](Draft& draft) {
                draft.change_routes([](Route& route) {
                    if (!route.address.is_network())
                        route.address = Address(ascii::lower(route.address.text()));
                });
                for (auto& address : draft.scenario.addresses)
                    address = Address(with_other_case(address.text()));
            }};
}

// NAME-1 compares every byte.
Transformation long_names() {
    return {"long-names",
            "service names are long, and other routes differ from them only in an accent or at the end",
            Rule::name_1,
            [](Draft const& draft) {
                return draft.searches(draft.scenario.searched()) && draft.service().text().size() <= 50 &&
                       !Address::that_begins(draft.service().text());
            },
            [](Draft& draft) {
                auto const padding = std::string(190, 'x') + "/";
                auto const short_name = draft.service().text();
                draft.prefix_service_names("//caf\xC3\xA9/" + padding);
                std::vector<Route> decoys;
                for (auto const& kind : route_kinds) {
                    if (kind.scope != RouteScope::named && kind.scope != RouteScope::identified) continue;
                    decoys.emplace_back(decoy_route(draft, kind, "longer")).remote_service_name =
                        ServiceName(draft.service().text() + "2");
                    decoys.emplace_back(decoy_route(draft, kind, "unaccented")).remote_service_name =
                        ServiceName("//cafe/" + padding + short_name);
                }
                add_routes(draft.scenario.searched(), std::move(decoys), Placement::first);
            }};
}

// CHOOSE-0.
Transformation duplicate_routes() {
    return {"duplicates", "every route is repeated", Rule::choose_0,
            [](Draft const& draft) { return !draft.candidates().empty() && !draft.has(Rule::match_4); },
            [](Draft& draft) {
                add_routes(draft.scenario.searched(), draft.table(), Placement::last);
                draft.rules.insert(Rule::choose_0);
            }};
}

// No rule looks at routes for other services, or at databases that have neither the service nor the
// identifier.
Transformation large_instance(Placement placement) {
    return {
        fmt::format("large-{}", id(placement)), "40 unrelated routes and 12 unrelated databases are added",
        std::nullopt, any_case, [=](Draft& draft) {
            std::vector<Route> routes;
            for (int number = 1; number <= 40; ++number)
                routes.push_back({fmt::format("r{}", number), ServiceName(fmt::format("Unrelated{}", number)),
                                  std::nullopt, std::nullopt,
                                  Address(number % 2 == 0 ? "LOCAL" : "TCP://unrelated:4022"), std::nullopt});
            add_routes(draft.scenario.searched(), std::move(routes), placement);
            for (int number = 1; number <= 12; ++number) {
                auto const name = fmt::format("Unrelated{}", number);
                add_database(draft, {name, std::nullopt, Broker::enabled, {ServiceName(name)}}, placement);
            }
        }};
}

// NAME-1. MATCH-4 needs a route to the dynamic routing service, not the service itself.
Transformation similar_services(Placement placement) {
    return {fmt::format("similar-services-{}", id(placement)),
            "every database has services with similar names", Rule::name_1, looks_at_databases,
            [=](Draft& draft) {
                add_database(draft,
                             {"Similar",
                              unused_identifier(draft.scenario),
                              Broker::enabled,
                              {ServiceName(dynamic_routing_service)}},
                             placement);
                for (auto& database : draft.scenario.databases)
                    for (auto const& miss : near_misses(draft.service()))
                        insert(database.services, miss.value, placement);
            }};
}

// ENABLED-1.
Transformation disabled_database(Placement placement) {
    return {fmt::format("disabled-database-{}", id(placement)),
            "a database with a disabled broker has the service and the identifier", Rule::enabled_1, any_case,
            [=](Draft& draft) {
                auto identifier = wanted_identifier(draft);
                if (!identifier || !identifier->is_guid()) identifier = unused_identifier(draft.scenario);
                add_database(draft, {"Disabled", identifier, Broker::disabled, {draft.service()}}, placement);
            }};
}

// LOCATE-1 and LOCATE-2 do not search other databases.
Transformation rival_databases(Placement placement) {
    return {fmt::format("rival-databases-{}", id(placement)),
            "more databases have the service, under similar identifiers", std::nullopt,
            [](Draft const& draft) {
                auto const identifier = wanted_identifier(draft);
                bool const is_located =
                    draft.has(Rule::locate_1) || draft.has(Rule::locate_2) || draft.has(Rule::locate_4);
                return is_located && draft.is_service_here() && !draft.may_loop() &&
                       (!identifier || identifier->is_guid());
            },
            [=](Draft& draft) {
                auto const model = wanted_identifier(draft).value_or(unused_identifier(draft.scenario));
                for (auto const& miss : near_misses(model))
                    add_database(draft, {"Rival", miss.value, Broker::enabled, {draft.service()}}, placement);
                // Only the database with the identifier counts, even if the sender has the service too.
                auto& sender = draft.scenario.searched();
                if (draft.identifier() && sender.service_broker_guid != draft.identifier() &&
                    !offers(sender, draft.service()))
                    sender.services.push_back(draft.service());
            }};
}

// LOOP-1 needs an equal address, and does not apply to a message that is already incoming.
Transformation harmless_own_addresses() {
    return {
        "own-addresses",
        "the instance has the next hop's address, or similar ones if the message is outgoing", Rule::loop_1,
        [](Draft const& draft) { return !draft.may_loop() && !next_hops(draft).empty(); },
        [](Draft& draft) {
            auto const hops = next_hops(draft);
            auto& own = draft.scenario.addresses;
            for (auto const& hop : hops)
                for (auto const& address : draft.is_outgoing() ? similar_addresses(hop) : std::vector{hop})
                    own.push_back(address);
        }};
}

}  // namespace ssbroute::conformance::derivation

#include "conformance/derived/outcome_preserving_changes.hpp"

#include <fmt/format.h>
#include <utility>

#include "conformance/derived/near_misses.hpp"
#include "conformance/generation/substitution.hpp"
#include "model/ascii.hpp"

namespace ssbroute::conformance::derivation {
namespace {

using generation::DatabaseParts;

bool has_matching_route(MutableCase const& test_case) {
    return !test_case.candidates().empty() || test_case.has(Rule::match_4);
}

bool any_case(MutableCase const& /*test_case*/) { return true; }

// False if no rule on the case's path looks at the instance's databases, so that changing them tests nothing.
bool looks_at_databases(MutableCase const& test_case) {
    auto const candidates = test_case.candidates();
    return candidates.empty() || test_case.may_loop() ||
           std::ranges::any_of(candidates, [](Route const& route) { return route.address.is_local(); });
}

// The identifier that LOCATE-1 would use.
std::optional<BrokerIdentifier> wanted_identifier(MutableCase const& test_case) {
    if (test_case.identifier()) return test_case.identifier();
    for (auto const& route : test_case.candidates())
        if (route.address.is_local()) return route.broker_instance;
    return std::nullopt;
}

void respell(std::optional<BrokerIdentifier>& identifier) {
    if (identifier && identifier->is_guid())
        identifier = BrokerIdentifier("{" + with_other_case(identifier->canonical()) + "}");
}

// The network addresses that the first table can send or forward the message to.
std::vector<Address> next_hops(MutableCase const& test_case) {
    std::vector<Address> hops;
    for (auto const& route : test_case.candidates()) {
        auto const hop =
            route.address.is_transport() ? Address::that_begins(test_case.service().text()) : route.address;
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
    return {is_soon ? "expiring-soon" : "expiring-late",
            is_soon ? "the routes expire in a second" : "the routes expire in 90 years", Rule::expiry_1,
            has_matching_route, [seconds](MutableCase& test_case) {
                auto const lifetime = test_case.fix_now().after_seconds(seconds);
                test_case.change_routes(
                    [&](Route& route) { route.lifetime = route.lifetime.value_or(lifetime); });
            }};
}

Transformation with_lifetimes(Transformation transformation, WhichRoutes which) {
    transformation.id += "-with-lifetimes";
    transformation.description += ", and the routes have a future lifetime";
    transformation.apply = [which, apply = std::move(transformation.apply)](MutableCase& test_case) {
        std::set<std::string> exempt;
        if (which == WhichRoutes::added)
            test_case.change_routes([&](Route const& route) { exempt.insert(route.name); });
        apply(test_case);
        auto const lifetime = test_case.fix_now().after_seconds(86'400);
        test_case.change_routes([&](Route& route) {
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
                [](MutableCase const& test_case) {
                    return test_case.identifier() &&
                           (test_case.has(Rule::match_1) || test_case.may_end_in<Deliver>());
                },
                [](MutableCase& test_case) { respell(test_case.scenario.message.to_broker_instance); }};
    return {"respelled-instance-ids",
            "the identifiers of routes, or else of databases, are in upper case and braces", std::nullopt,
            [](MutableCase const& test_case) {
                return (test_case.identifier() && test_case.has(Rule::match_1)) ||
                       test_case.has(Rule::locate_1);
            },
            [](MutableCase& test_case) {
                if (test_case.has(Rule::match_1) || test_case.has(Rule::match_3))
                    test_case.change_routes([](Route& route) { respell(route.broker_instance); });
                else
                    for (auto& database : test_case.scenario.databases) respell(database.service_broker_guid);
            }};
}

Transformation without_braces(Transformation transformation) {
    transformation.id += "-without-braces";
    transformation.description =
        transformation.description.substr(0, transformation.description.rfind(" and braces"));
    transformation.apply = [apply = std::move(transformation.apply)](MutableCase& test_case) {
        apply(test_case);
        generation::for_each_identifier(test_case.scenario, [](BrokerIdentifier& one) {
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
            [](MutableCase const& test_case) {
                return test_case.has(Rule::loop_1) ||
                       std::ranges::any_of(test_case.candidates(),
                                           [](Route const& route) { return !route.address.is_network(); });
            },
            [](MutableCase& test_case) {
                test_case.change_routes([](Route& route) {
                    if (!route.address.is_network())
                        route.address = Address(ascii::lower(route.address.text()));
                });
                for (auto& address : test_case.scenario.addresses)
                    address = Address(with_other_case(address.text()));
            }};
}

// NAME-1 compares every byte.
Transformation long_names() {
    return {"long-names",
            "service names are long, and other routes differ from them only in an accent or at the end",
            Rule::name_1,
            [](MutableCase const& test_case) {
                return test_case.searches(test_case.scenario.searched()) &&
                       test_case.service().text().size() <= 50 &&
                       !Address::that_begins(test_case.service().text());
            },
            [](MutableCase& test_case) {
                auto const padding = std::string(190, 'x') + "/";
                auto const short_name = test_case.service().text();
                test_case.prefix_service_names("//caf\xC3\xA9/" + padding);
                std::vector<Route> decoys;
                for (auto const& kind : route_kinds) {
                    if (kind.scope != RouteScope::named && kind.scope != RouteScope::identified) continue;
                    decoys.emplace_back(decoy_route(test_case, kind, "longer")).remote_service_name =
                        ServiceName(test_case.service().text() + "2");
                    decoys.emplace_back(decoy_route(test_case, kind, "unaccented")).remote_service_name =
                        ServiceName("//cafe/" + padding + short_name);
                }
                add_routes(test_case.scenario.searched(), std::move(decoys), Placement::first);
            }};
}

// CHOOSE-0.
Transformation duplicate_routes() {
    return {"duplicates", "every route is repeated", Rule::choose_0,
            [](MutableCase const& test_case) {
                return !test_case.candidates().empty() && !test_case.has(Rule::match_4);
            },
            [](MutableCase& test_case) {
                add_routes(test_case.scenario.searched(), test_case.table(), Placement::last);
                test_case.rules.insert(Rule::choose_0);
            }};
}

// No rule looks at routes for other services, or at databases that have neither the service nor the
// identifier.
Transformation large_instance(Placement placement) {
    return {
        fmt::format("large-{}", id(placement)), "40 unrelated routes and 12 unrelated databases are added",
        std::nullopt, any_case, [=](MutableCase& test_case) {
            std::vector<Route> routes;
            for (int number = 1; number <= 40; ++number)
                routes.push_back({fmt::format("r{}", number), ServiceName(fmt::format("Unrelated{}", number)),
                                  std::nullopt, std::nullopt,
                                  Address(number % 2 == 0 ? "LOCAL" : "TCP://unrelated:4022"), std::nullopt});
            add_routes(test_case.scenario.searched(), std::move(routes), placement);
            for (int number = 1; number <= 12; ++number) {
                auto const name = fmt::format("Unrelated{}", number);
                add_database(test_case, {name, std::nullopt, Broker::enabled, {ServiceName(name)}},
                             placement);
            }
        }};
}

// NAME-1. MATCH-4 needs a route to the dynamic routing service, not the service itself.
Transformation similar_services(Placement placement) {
    return {fmt::format("similar-services-{}", id(placement)),
            "every database has services with similar names", Rule::name_1, looks_at_databases,
            [=](MutableCase& test_case) {
                add_database(test_case,
                             {"Similar",
                              unused_identifier(test_case.scenario),
                              Broker::enabled,
                              {ServiceName(dynamic_routing_service)}},
                             placement);
                for (auto& database : test_case.scenario.databases)
                    for (auto const& miss : near_misses(test_case.service()))
                        insert(database.services, miss.value, placement);
            }};
}

// ENABLED-1.
Transformation disabled_database(Placement placement) {
    return {fmt::format("disabled-database-{}", id(placement)),
            "a database with a disabled broker has the service and the identifier", Rule::enabled_1, any_case,
            [=](MutableCase& test_case) {
                auto identifier = wanted_identifier(test_case);
                if (!identifier || !identifier->is_guid()) identifier = unused_identifier(test_case.scenario);
                add_database(test_case, {"Disabled", identifier, Broker::disabled, {test_case.service()}},
                             placement);
            }};
}

// LOCATE-1 and LOCATE-2 do not search other databases.
Transformation rival_databases(Placement placement) {
    return {fmt::format("rival-databases-{}", id(placement)),
            "more databases have the service, under similar identifiers", std::nullopt,
            [](MutableCase const& test_case) {
                auto const identifier = wanted_identifier(test_case);
                bool const is_located = test_case.has(Rule::locate_1) || test_case.has(Rule::locate_2) ||
                                        test_case.has(Rule::locate_4);
                return is_located && test_case.is_service_here() && !test_case.may_loop() &&
                       (!identifier || identifier->is_guid());
            },
            [=](MutableCase& test_case) {
                auto const model =
                    wanted_identifier(test_case).value_or(unused_identifier(test_case.scenario));
                for (auto const& miss : near_misses(model))
                    add_database(test_case, {"Rival", miss.value, Broker::enabled, {test_case.service()}},
                                 placement);
                // Only the database with the identifier counts, even if the sender has the service too.
                auto& sender = test_case.scenario.searched();
                if (test_case.identifier() && sender.service_broker_guid != test_case.identifier() &&
                    !offers(sender, test_case.service()))
                    sender.services.push_back(test_case.service());
            }};
}

// LOOP-1 needs an equal address, and does not apply to a message that is already incoming.
Transformation harmless_own_addresses() {
    return {
        "own-addresses",
        "the instance has the next hop's address, or similar ones if the message is outgoing", Rule::loop_1,
        [](MutableCase const& test_case) { return !test_case.may_loop() && !next_hops(test_case).empty(); },
        [](MutableCase& test_case) {
            auto const hops = next_hops(test_case);
            auto& own = test_case.scenario.addresses;
            for (auto const& hop : hops)
                for (auto const& address :
                     test_case.is_outgoing() ? similar_addresses(hop) : std::vector{hop})
                    own.push_back(address);
        }};
}

}  // namespace ssbroute::conformance::derivation

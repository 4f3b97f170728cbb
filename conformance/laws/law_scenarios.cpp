#include "conformance/laws/law_scenarios.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <fmt/format.h>
#include <initializer_list>
#include <iterator>
#include <optional>
#include <string>
#include <utility>

#include "conformance/generation/substitution.hpp"

namespace ssbroute::conformance {
namespace drawn {
namespace {

using generation::DatabaseParts;
using generation::Definitions;
using generation::Dice;
using generation::ScenarioParts;

constexpr int hour = 3600;
constexpr int year = 365 * 24 * hour;

template <typename T>
T one_of(Dice& dice, std::initializer_list<T> values) {
    return *std::next(values.begin(), static_cast<std::ptrdiff_t>(dice.below(values.size())));
}

// The identifiers differ only in their last digit.
BrokerIdentifier identifier_number(Dice& dice, std::size_t number) {
    return generation::respelled(dice,
                                 BrokerIdentifier(fmt::format("abcdef00-0000-4000-8000-{:012}", number)));
}

// Four of the five belong to a database.
BrokerIdentifier any_identifier(Dice& dice) { return identifier_number(dice, dice.below(5)); }

UtcTime past(Dice& dice) {
    return generation::seconds_after_noon(-one_of(dice, {1, 2, hour, year, 60 * year}));
}
UtcTime future(Dice& dice) {
    return generation::seconds_after_noon(one_of(dice, {1, hour, year, 60 * year}));
}

ServiceName similar_name(Dice& dice, ServiceName const& service) {
    auto const& name = service.text();
    if (name.empty() || dice.percent(60)) return ServiceName(generation::near_miss(dice, name));
    auto const last_part = name.substr(name.rfind('/') + 1);
    // Names are cut only at ASCII characters, so that they stay valid UTF-8.
    auto const suffix = name.substr(std::min(name.find_last_of("aeiouv"), name.size()));
    return ServiceName(one_of<std::string>(
        dice, {last_part, suffix, suffix, "My" + name, name + "/", name + "/v2", "%", "*", "Other"}));
}

ServiceName name_with_address(Dice& dice) {
    return ServiceName(generation::draw_network_address(dice).text() + "/Svc");
}

enum class Destination : std::uint8_t { local, network, mirrored, transport };
enum class Key : std::uint8_t { catch_all, name, name_and_identifier, identifier, dynamic_routing };

// CREATE ROUTE accepts a mirror only with a name and an identifier, and TRANSPORT only with neither.
Key key_for(Dice& dice, Destination destination, Definitions definitions) {
    if (definitions == Definitions::well_formed) {
        if (destination == Destination::mirrored) return Key::name_and_identifier;
        if (destination == Destination::transport) return Key::catch_all;
    } else if (dice.percent(10)) {
        return Key::identifier;
    }
    return dice.percent(10) ? Key::dynamic_routing
                            : one_of(dice, {Key::catch_all, Key::name, Key::name_and_identifier});
}

// A route that usually matches the message.
Route route_of_any_kind(Dice& dice, Message const& message, Definitions definitions) {
    auto const destination =
        one_of(dice, {Destination::local, Destination::local, Destination::network, Destination::network,
                      Destination::mirrored, Destination::transport});
    auto const key = key_for(dice, destination, definitions);
    Route route{"R",         std::nullopt, std::nullopt, std::nullopt, generation::draw_network_address(dice),
                std::nullopt};
    if (destination == Destination::local) route.address = generation::respelled(dice, Address("LOCAL"));
    if (destination == Destination::transport)
        route.address = generation::respelled(dice, Address("TRANSPORT"));
    while (destination == Destination::mirrored &&
           route.mirror_address.value_or(route.address) == route.address)
        route.mirror_address = generation::draw_network_address(dice);
    if (key == Key::name || key == Key::name_and_identifier)
        route.remote_service_name = message.to_service_name;
    if (key == Key::dynamic_routing) route.remote_service_name = ServiceName(dynamic_routing_service);
    if (key == Key::name_and_identifier || key == Key::identifier)
        route.broker_instance = message.to_broker_instance && dice.percent(60)
                                    ? generation::respelled(dice, *message.to_broker_instance)
                                    : any_identifier(dice);
    if (dice.percent(25)) route.lifetime = dice.percent(75) ? future(dice) : past(dice);
    return route;
}

// Adds routes to the tables that can be searched, and passes each one to `change`. An implementation may
// skip scenarios with invalid routes, so a valid scenario stays valid.
template <typename Change>
void add_routes(Dice& dice, ScenarioParts& parts, std::size_t count, Change const& change) {
    bool const is_valid = generation::has_shape(parts, {.definitions = Definitions::well_formed});
    auto const allowed = is_valid ? Definitions::well_formed : Definitions::any;
    for (auto& database : parts.databases) {
        if (&database != &parts.searched() && (database.name != "msdb" || dice.percent(75))) continue;
        for (auto left = count; left > 0; --left) {
            auto route = route_of_any_kind(dice, parts.message, allowed);
            change(route);
            if (is_valid && !generation::is_well_formed(route)) continue;
            generation::add_route(database, std::move(route), dice.below(database.routes.size() + 1));
        }
        number_routes(database.routes);
    }
}

// Adds decoys, which `add_flaw` changes so that they must not match. One decoy keeps the table short. Many
// decoys try all kinds of routes at once, and have the most effect when no route for the service can beat
// them.
template <typename AddFlaw>
void add_decoys(Dice& dice, ScenarioParts& parts, AddFlaw const& add_flaw) {
    auto const count = one_of<std::size_t>(dice, {0, 1, 2, 20, 20});
    if (count > 2 && dice.percent(70))
        std::erase_if(parts.searched().routes,
                      [&](Route const& route) { return route.remote_service_name || dice.percent(50); });
    add_routes(dice, parts, count, add_flaw);
    // A LOCAL decoy changes the outcome only if it can deliver.
    if (dice.percent(40))
        for (auto& database : parts.databases) database.services.push_back(parts.message.to_service_name);
}

DatabaseParts database_for(Dice& dice, ScenarioParts const& parts, std::string name,
                           Definitions definitions) {
    auto const& message = parts.message;
    DatabaseParts database{std::move(name), identifier_number(dice, parts.databases.size())};
    if (dice.percent(3)) database.broker = Broker::disabled;
    if (dice.percent(40)) database.services.push_back(message.to_service_name);
    if (dice.percent(10)) database.services.push_back(similar_name(dice, message.to_service_name));
    if (database.name != "msdb" && database.name != message.origin_database && dice.percent(70))
        return database;
    for (auto left = one_of(dice, {0, 1, 1, 1, 2, 2, 3}); left > 0; --left)
        generation::add_route(database, route_of_any_kind(dice, message, definitions));
    number_routes(database.routes);
    return database;
}

ScenarioParts with_short_tables(Dice& dice) {
    ScenarioParts parts{
        .now = generation::noon(),
        .message = generation::draw_message(dice, {.identifiers = generation::Identifiers::none})};
    auto& message = parts.message;
    if (dice.percent(35)) message.to_service_name = name_with_address(dice);
    message.sent_by = one_of(dice, {SentBy::initiator, SentBy::target});
    if (dice.percent(50)) message.to_broker_instance = any_identifier(dice);
    if (dice.percent(80)) parts.message_forwarding = MessageForwarding::enabled;
    if (dice.percent(60)) parts.addresses.push_back(generation::respelled(dice, Address("TCP://own:4022")));
    if (dice.percent(15)) parts.addresses.push_back(generation::draw_network_address(dice));
    if (dice.percent(25)) parts.pending_route_requests.push_back(message.to_service_name);
    if (dice.percent(15)) parts.pending_route_requests.emplace_back("Other");
    auto const definitions = dice.percent(70) ? Definitions::well_formed : Definitions::any;
    for (auto const* name : {"msdb", "A", "B", "C"})
        parts.databases.push_back(database_for(dice, parts, name, definitions));
    // Without this, most incoming replies that have an identifier would skip matching.
    if (!parts.is_outgoing() && message.sent_by == SentBy::target && dice.percent(70))
        for (auto& database : parts.databases)
            if (database.service_broker_guid == message.to_broker_instance)
                database.service_broker_guid.reset();
    generation::shuffle(dice, parts.databases);
    return parts;
}

// Puts the service in several databases, and removes the identifiers that would select one of them.
void make_databases_interchangeable(Dice& dice, ScenarioParts& parts) {
    parts.message.to_broker_instance.reset();
    for (auto& route : parts.searched().routes) {
        route.broker_instance.reset();
        route.mirror_address.reset();
    }
    generation::let_services_be_found(dice, parts, 70);
    if (parts.is_outgoing()) parts.searched().services.clear();
}

// Turns most routes into network routes with the message's service and identifier.
void give_routes_one_identifier(Dice& dice, ScenarioParts& parts) {
    BrokerIdentifier const identifier("aaaaaaaa-0000-0000-0000-00000000000a");
    parts.message.to_broker_instance = identifier;
    parts.message_forwarding = MessageForwarding::enabled;
    for (auto& route : parts.searched().routes) {
        if (!dice.percent(80)) continue;
        route.remote_service_name = parts.message.to_service_name;
        route.broker_instance = generation::respelled(dice, identifier);
        route.lifetime.reset();
        route.address = generation::draw_network_address(dice);
    }
}

}  // namespace
}  // namespace drawn

void number_routes(std::vector<Route>& routes) {
    for (std::size_t i = 0; i < routes.size(); ++i) routes[i].name = fmt::format("R{}", i);
}

void enlarge(generation::Dice& dice, generation::ScenarioParts& parts) {
    constexpr std::size_t max_kinds = 12;
    for (auto* database : {&parts.searched(), &parts.database("msdb")}) {
        auto& routes = database->routes;
        while (routes.size() < max_kinds) routes.push_back(generation::draw_route(dice, parts.message));
    }
    if (dice.percent(70)) generation::let_routes_meet(dice, parts);
    for (auto* database : {&parts.searched(), &parts.database("msdb")}) {
        auto& routes = database->routes;
        for (auto left = 4 + dice.below(30); left > 0; --left)
            routes.push_back(routes[dice.below(max_kinds)]);
        generation::shuffle(dice, routes);
        number_routes(routes);
    }
    for (auto left = dice.below(9); left > 0; --left) {
        auto database = generation::draw_database(dice, "D" + std::to_string(left), parts.message);
        database.service_broker_guid.reset();
        parts.databases.push_back(std::move(database));
    }
    switch (dice.below(4)) {
        case 0: drawn::make_databases_interchangeable(dice, parts); break;
        case 1: drawn::give_routes_one_identifier(dice, parts); break;
        default: break;
    }
    if (!parts.now) generation::clear_lifetimes(parts);
}

generation::ScenarioParts draw_for_laws(generation::Dice& dice) {
    if (dice.percent(85)) return drawn::with_short_tables(dice);
    auto parts = generation::draw_scenario(dice);
    parts.now = generation::noon();
    if (dice.percent(30)) enlarge(dice, parts);
    return parts;
}

namespace provoke {

using generation::Dice;
using generation::ScenarioParts;

void lifetimes(Dice& dice, ScenarioParts& parts) {
    for (auto& database : parts.databases)
        for (auto& route : database.routes)
            if (dice.percent(70))
                route.lifetime = dice.percent(85) ? drawn::future(dice) : generation::noon();
    drawn::add_decoys(dice, parts, [&](Route& route) { route.lifetime = drawn::past(dice); });
}

void identified_loops(Dice& dice, ScenarioParts& parts) {
    auto const& service = parts.message.to_service_name;
    parts.message.to_broker_instance.reset();
    if (!parts.is_outgoing()) parts.message.origin_database = parts.databases.front().name;
    std::erase_if(parts.searched().routes,
                  [&](Route const& route) { return route.remote_service_name == service; });
    drawn::add_routes(dice, parts, 1 + dice.below(3), [&](Route& route) {
        route.remote_service_name = service;
        route.broker_instance = drawn::any_identifier(dice);
        if (route.address.is_network() && dice.percent(60)) parts.addresses.push_back(route.address);
    });
    if (dice.percent(50)) parts.addresses.clear();
}

void loops(Dice& dice, ScenarioParts& parts) {
    if (dice.percent(40)) generation::point_to_itself(dice, parts);
}

void disabled_brokers(Dice& dice, ScenarioParts& parts) {
    if (dice.percent(50)) generation::let_services_be_found(dice, parts, 30);
    for (auto& database : parts.databases)
        if (dice.percent(&database == &parts.searched() ? 25 : 45)) database.broker = Broker::disabled;
    // A restored copy has the identifier and the services of its original.
    auto copy = parts.databases[dice.below(parts.databases.size())];
    copy.name = "Restored";
    copy.broker = Broker::disabled;
    parts.databases.insert(dice.percent(50) ? parts.databases.begin() : parts.databases.end(),
                           std::move(copy));
}

void busy_msdb(Dice& dice, ScenarioParts& parts) {
    if (dice.percent(50)) parts.message.origin_database = "msdb";
    if (dice.percent(40)) generation::let_services_be_found(dice, parts, 20);
    auto& msdb = parts.database("msdb");
    if (dice.percent(60)) msdb.services.push_back(parts.message.to_service_name);
    if (dice.percent(20)) parts.message.to_broker_instance = msdb.service_broker_guid;
}

void replies(Dice& /*dice*/, ScenarioParts& parts) {
    parts.message.origin_database.reset();
    parts.message.sent_by = SentBy::target;
}

void dynamic_routes(Dice& dice, ScenarioParts& parts) {
    ServiceName const dynamic(dynamic_routing_service);
    if (dice.percent(30)) generation::rename_service(parts, parts.message.to_service_name, dynamic);
    drawn::add_routes(dice, parts, 1 + dice.below(2),
                      [&](Route& route) { route.remote_service_name = dynamic; });
    if (dice.percent(15)) parts.pending_route_requests.push_back(dynamic);
    if (dice.percent(30)) parts.searched().services.push_back(dynamic);
}

void competing_routes(Dice& dice, ScenarioParts& parts) {
    if (parts.searched().routes.size() < 4 && dice.percent(7)) return enlarge(dice, parts);
    drawn::add_routes(dice, parts, 2, [](Route& /*route*/) {});
    if (dice.percent(30)) generation::let_routes_meet(dice, parts);
}

void similar_names(Dice& dice, ScenarioParts& parts) {
    auto const target = parts.message.to_service_name;
    auto const imitated = dice.percent(12) ? ServiceName(dynamic_routing_service) : target;
    drawn::add_decoys(dice, parts,
                      [&](Route& route) { route.remote_service_name = drawn::similar_name(dice, imitated); });
    auto const add_names = [&](std::vector<ServiceName>& services) {
        for (auto left = dice.below(5); left > 0; --left)
            services.push_back(drawn::similar_name(dice, target));
        generation::shuffle(dice, services);
    };
    for (auto& database : parts.databases) add_names(database.services);
    add_names(parts.pending_route_requests);
}

void address_in_name(Dice& dice, ScenarioParts& parts) {
    generation::rename_service(parts, parts.message.to_service_name, drawn::name_with_address(dice));
    if (dice.percent(40))
        generation::add_route(parts.searched(), {"R", {}, {}, {}, Address("TRANSPORT"), {}});
}

void bystanders(Dice& dice, ScenarioParts& parts) {
    for (auto left = dice.below(7); left > 0; --left) {
        auto& database = parts.database(fmt::format("Bystander{}", left));
        if (dice.percent(50)) database.services.push_back(parts.message.to_service_name);
    }
    if (dice.percent(40)) drawn::make_databases_interchangeable(dice, parts);
    generation::shuffle(dice, parts.databases);
}

void disorder(Dice& dice, ScenarioParts& parts) {
    drawn::add_routes(dice, parts, dice.below(3), [](Route& /*route*/) {});
    auto& routes = parts.searched().routes;
    if (!routes.empty() && dice.percent(50)) routes.front().name = "AutoCreatedLocal";
    generation::shuffle(dice, routes);
}

void similar_values(Dice& dice, ScenarioParts& parts) {
    if (dice.percent(40)) generation::point_to_itself(dice, parts);
    if (dice.percent(40)) similar_names(dice, parts);
    if (dice.percent(90)) generation::use_real_values(dice, parts);
}

void shared_identifier(Dice& dice, ScenarioParts& parts) {
    if (!parts.message.to_broker_instance) parts.message.to_broker_instance = drawn::any_identifier(dice);
    drawn::add_routes(dice, parts, 1 + dice.below(3), [&](Route& route) {
        route.remote_service_name = parts.message.to_service_name;
        route.broker_instance = parts.message.to_broker_instance;
    });
}

}  // namespace provoke
}  // namespace ssbroute::conformance

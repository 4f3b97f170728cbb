#include "support/situations.hpp"

#include <utility>

namespace ssbroute::testing {
namespace {

// An outgoing message that comes back as this incoming one.
ScenarioParts looped(ScenarioParts parts) {
    Address const own("TCP://loop:4022");
    parts.addresses.push_back(own);
    auto const identifier = std::exchange(parts.message.to_broker_instance, std::nullopt);
    parts.database("Looping").routes = {{"Loop", parts.message.to_service_name, identifier, {}, own, {}}};
    parts.message.origin_database = std::string("Looping");
    return parts;
}

DatabaseParts& any_database(Dice& dice, ScenarioParts& parts) {
    return parts.databases[dice.below(parts.databases.size())];
}

}  // namespace

BrokerIdentifier common_identifier() { return BrokerIdentifier("aaaaaaaa-0000-0000-0000-00000000000a"); }

ScenarioParts reaching_matching(Shape const& shape) {
    auto parts = *scenario_parts(shape);
    auto dice = any_dice();
    parts.now = noon();
    parts.addresses = {Address("TCP://unused:4022")};
    auto const added = draw_route(dice, parts.message);
    if (parts.searched().routes.empty() || dice.keeps()) add_route(parts.searched(), added);
    for (auto& route : parts.searched().routes)
        if (route.lifetime <= parts.now) route.lifetime.reset();
    enable(parts, parts.searched());
    avoid_reply(parts);
    return parts;
}

ScenarioParts with_matching_routes(Shape const& shape) {
    auto parts = reaching_matching(shape);
    auto dice = any_dice();
    auto& given = parts.message.to_broker_instance;
    if (given && !given->is_guid()) given = common_identifier();
    avoid_reply(parts);
    std::optional<ServiceName> service;
    std::optional<BrokerIdentifier> identifier;
    if (dice.percent(75)) service = parts.message.to_service_name;
    if (service && dice.percent(50)) identifier = given.value_or(common_identifier());
    for (auto& route : parts.searched().routes) {
        route.remote_service_name = service;
        route.broker_instance = identifier;
    }
    return parts;
}

ScenarioParts with_one_matching_route(Shape const& shape) {
    auto parts = with_matching_routes(shape);
    auto& routes = parts.searched().routes;
    routes.erase(routes.begin() + 1, routes.end());
    return parts;
}

ScenarioParts without_routes(ScenarioParts parts, RoutePredicate const& is_removed) {
    std::erase_if(parts.searched().routes, is_removed);
    return parts;
}

ScenarioParts with_shadowed_routes(ScenarioParts parts) {
    auto& table = parts.searched();
    if (table.routes.empty() || !table.routes.front().remote_service_name) return parts;
    if (!any_dice().keeps()) return parts;
    Route shadowed{.name = "R", .address = Address("TCP://shadowed:4022")};
    add_route(table, shadowed, table.routes.size());
    shadowed.remote_service_name = ServiceName(dynamic_routing_service);
    if (shadowed.remote_service_name != parts.message.to_service_name)
        add_route(table, shadowed, table.routes.size());
    return parts;
}

ScenarioParts with_distinct_addresses(ScenarioParts parts) {
    parts.message_forwarding = MessageForwarding::enabled;
    int port = 0;
    for (auto& database : parts.databases)
        for (auto& route : database.routes) {
            route.address = Address("TCP://distinct:" + std::to_string(++port));
            route.mirror_address.reset();
        }
    return parts;
}

std::optional<BrokerIdentifier> specified_identifier(ScenarioParts const& parts) {
    auto const& routes = parts.searched().routes;
    if (parts.message.to_broker_instance || routes.empty()) return parts.message.to_broker_instance;
    return routes.front().broker_instance;
}

void enable(ScenarioParts& parts, DatabaseParts& database) {
    database.broker = Broker::enabled;
    for (auto& other : parts.databases)
        if (&other != &database && other.service_broker_guid == database.service_broker_guid)
            other.service_broker_guid.reset();
}

void avoid_reply(ScenarioParts& parts) {
    if (!parts.is_outgoing() && identified(parts) != nullptr) parts.message.sent_by = SentBy::initiator;
}

void remove_service(ScenarioParts& parts) {
    for (auto& database : parts.databases)
        if (database.broker == Broker::enabled) std::erase(database.services, parts.message.to_service_name);
}

std::string place_service(Dice& dice, ScenarioParts& parts) {
    remove_service(parts);
    auto& home = any_database(dice, parts);
    home.services.push_back(parts.message.to_service_name);
    if (auto const identifier = specified_identifier(parts)) home.service_broker_guid = identifier;
    enable(parts, home);
    avoid_reply(parts);
    return home.name;
}

void misplace_service(Dice& dice, ScenarioParts& parts) {
    if (!specified_identifier(parts)) parts.message.to_broker_instance = common_identifier();
    auto& home = parts.database(place_service(dice, parts));
    any_database(dice, parts).service_broker_guid = specified_identifier(parts);
    home.service_broker_guid.reset();
}

Outcome passed_on(ScenarioParts const& parts, Address const& address,
                  std::optional<Address> const& mirror_address) {
    if (parts.is_outgoing()) return Send{address, mirror_address};
    if (parts.message_forwarding == MessageForwarding::enabled) return Forward{address, mirror_address};
    return Drop{};
}

Lines passed_on_by(ScenarioParts const& parts, RoutePredicate const& is_used) {
    Lines lines;
    for (auto const& route : parts.searched().routes)
        if (is_used(route))
            lines = joined(lines, {line(passed_on(parts, route.address, route.mirror_address))});
    return lines;
}

Outcome undeliverable(ScenarioParts const& parts) {
    return parts.is_outgoing() ? Outcome(Delay{}) : Outcome(Drop{});
}

void expect_permitted(ScenarioParts const& parts, Lines const& expected) {
    REQUIRE_EQ(permitted(parts), expected);
    if (!parts.is_outgoing()) REQUIRE_EQ(permitted(looped(parts)), expected);
}

void expect_permitted(ScenarioParts const& parts, Outcome const& expected) {
    expect_permitted(parts, Lines{line(expected)});
}

}  // namespace ssbroute::testing

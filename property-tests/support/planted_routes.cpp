#include "support/planted_routes.hpp"

#include "support/asking.hpp"

namespace ssbroute::testing {
namespace {

Route draw_route_of_kind(Dice& dice, Message const& message, PlantedRoute kind) {
    auto route = draw_route(dice, message);
    if (kind == PlantedRoute::any) return route;
    if (kind == PlantedRoute::dynamic_routing) {
        route.remote_service_name = ServiceName(std::string(dynamic_routing_service));
        route.broker_instance.reset();
        return route;
    }
    route.address = draw_network_address(dice);
    route.mirror_address.reset();
    if (kind == PlantedRoute::local) route.address = Address("LOCAL");
    if (kind == PlantedRoute::transport) route.address = Address("TRANSPORT");
    if (kind == PlantedRoute::mirrored) route.mirror_address = draw_network_address(dice);
    return route;
}

ScenarioParts draw_with_expired(Dice& dice, PlantedRoute kind) {
    auto scenario = draw_scenario(dice);
    scenario.now = noon();
    scenario.message.conversation_begun_at.reset();
    auto route = draw_route_of_kind(dice, scenario.message, kind);
    route.lifetime = seconds_after_noon(-1);
    add_route(scenario.searched(), route);
    return scenario;
}

Route respelled_route(Dice& dice, Route route) {
    route.address = respelled(dice, route.address);
    if (route.mirror_address) route.mirror_address = respelled(dice, *route.mirror_address);
    if (route.broker_instance) route.broker_instance = respelled(dice, *route.broker_instance);
    return route;
}

}  // namespace

bool first_route_would_matter_if_live(ScenarioParts const& scenario) {
    if (scenario.searched().routes.empty()) return false;
    auto live = scenario;
    live.searched().routes.front().lifetime.reset();
    auto removed = scenario;
    erase_at(removed.searched().routes, 0);
    return permitted(live) != permitted(removed);
}

// Most random routes would lose to another route anyway, so this redraws.
rc::Gen<ScenarioParts> scenarios_with_expired(PlantedRoute kind) {
    return scenarios_from([kind](Dice& dice) {
        constexpr int attempts = 40;
        auto scenario = draw_with_expired(dice, kind);
        for (int attempt = 1; attempt < attempts && !first_route_would_matter_if_live(scenario); ++attempt)
            scenario = draw_with_expired(dice, kind);
        return scenario;
    });
}

rc::Gen<ScenarioParts> scenarios_with_copied_route() {
    return scenarios_from([](Dice& dice) {
        auto scenario = draw_scenario(dice);
        let_routes_meet(dice, scenario);
        auto const& table = scenario.searched().routes;
        if (table.empty()) return scenario;
        auto const copy = respelled_route(dice, table[dice.below(table.size())]);
        add_route(scenario.searched(), copy, dice.below(table.size() + 1));
        return scenario;
    });
}

rc::Gen<ScenarioParts> scenarios_with_competing_routes() {
    return scenarios_from([](Dice& dice) {
        auto scenario = draw_scenario(dice);
        scenario.now = noon();
        auto const kind = dice.percent(50) ? PlantedRoute::mirrored : PlantedRoute::network;
        auto route = draw_route_of_kind(dice, scenario.message, kind);
        route.lifetime.reset();
        // With a mirror address, LOCAL and TRANSPORT compete with network addresses.
        if (route.mirror_address && dice.percent(50)) route.address = draw_address(dice);
        if (dice.percent(75)) {
            route.remote_service_name = scenario.message.to_service_name;
            route.broker_instance = scenario.message.to_broker_instance;
        }
        auto rival = route;
        rival.address = Address("TCP://rival:4022");
        add_route(scenario.searched(), rival);
        add_route(scenario.searched(), route);
        return scenario;
    });
}

ScenarioParts with_identical_routes(ScenarioParts scenario) {
    // Shrinking can remove the first route, or the time.
    auto& database = scenario.searched();
    if (database.routes.empty()) return scenario;
    auto const original = database.routes.front();
    if (original.lifetime && original.lifetime <= scenario.now) return scenario;

    auto dice = any_dice();
    for (auto left = 1 + static_cast<int>(dice.below(3)); left > 0; --left) {
        auto copy = respelled_route(dice, original);
        if (scenario.now && dice.percent(50)) copy.lifetime = scenario.now->after_seconds(left);
        if (copy.mirror_address && dice.percent(50)) copy.mirror_address = draw_network_address(dice);
        auto const place = dice.below(database.routes.size() + 1);
        if (dice.keeps()) add_route(database, copy, place);
    }
    return scenario;
}

}  // namespace ssbroute::testing

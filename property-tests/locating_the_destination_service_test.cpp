// "Locating the destination service".
#include "support/asking.hpp"
#include "support/generators.hpp"
#include "support/property.hpp"
#include "support/situations.hpp"

namespace ssbroute::testing {
namespace {

// Several routes match, and more of them than by chance alone say LOCAL.
ScenarioParts with_local_routes(Shape const& shape = {}) {
    auto parts = *scenario_parts(shape);
    auto dice = any_dice();
    if (dice.percent(60)) let_routes_meet(dice, parts);
    for (auto& route : parts.searched().routes)
        if (dice.percent(40)) route.address = Address("LOCAL");
    if (dice.percent(50)) let_services_be_found(dice, parts, 40);
    return parts;
}

// Every matched route is LOCAL, and most databases list the service.
ScenarioParts reaching_location(Shape const& shape = {}) {
    auto parts = with_matching_routes(shape);
    auto dice = any_dice();
    let_services_be_found(dice, parts, 45);
    for (auto& route : parts.searched().routes) route.address = Address("LOCAL");
    return parts;
}

ScenarioParts reaching_location_without_identifier(From from) {
    auto parts = reaching_location({.from = from, .identifiers = Identifiers::none});
    for (auto& route : parts.searched().routes) route.broker_instance.reset();
    return parts;
}

Lines deliveries_wherever_the_service_is(ScenarioParts const& parts) {
    Lines lines;
    for (auto const& database : parts.databases)
        if (offers(database, parts.message.to_service_name))
            lines = joined(lines, {line(Deliver{database.name})});
    return lines;
}

PROPERTY(ASpecifiedIdentifierSelectsItsDatabaseAndNoOtherIsTried, "LOCATE-1, LOCATE-2, LOCATE-3, ENABLED-1",
         at_least(20)) {
    auto const parts = reaching_location();
    auto const identifier = specified_identifier(parts);
    if (!identifier) return;
    auto expected = undeliverable(parts);
    for (auto const& database : parts.databases)
        if (has_identifier(database, *identifier) && offers(database, parts.message.to_service_name))
            expected = Deliver{database.name};
    interest.when(is<Deliver>(expected));
    expect_permitted(parts, expected);
}

PROPERTY(WithoutAnIdentifierTheSendingDatabaseComesFirst, "LOCATE-2, LOCATE-3, LOCATE-1", at_least(60)) {
    auto parts = reaching_location_without_identifier(From::a_database);
    parts.searched().services.push_back(parts.message.to_service_name);
    interest.when(deliveries_wherever_the_service_is(parts).size() > 1);
    expect_permitted(parts, Deliver{parts.searched().name});
}

PROPERTY(OtherwiseAnyDatabaseWithTheServiceGetsTheMessage, "LOCATE-3, LOCATE-2, LOCATE-1, ENABLED-1",
         at_least(35)) {
    auto parts = reaching_location_without_identifier(From::anywhere);
    if (parts.is_outgoing()) std::erase(parts.searched().services, parts.message.to_service_name);
    auto const expected = deliveries_wherever_the_service_is(parts);
    interest.when(expected.size() > 1);
    expect_permitted(parts, expected.empty() ? Lines{line(undeliverable(parts))} : expected);
}

PROPERTY(AMessageThatComesBackDoesNotPreferItsSendingDatabase, "LOCATE-2, LOCATE-3, LOOP-1", at_least(60)) {
    auto parts = reaching_location_without_identifier(From::outside);
    parts.message.origin_database = std::string("Sender");
    parts.searched().services = {parts.message.to_service_name};
    parts.searched().routes = {{.name = "Loop", .address = parts.addresses.front()}};
    auto const expected = deliveries_wherever_the_service_is(parts);
    interest.when(expected.size() > 1);
    expect_permitted(parts, expected);
}

PROPERTY(IfTheServiceIsNotFoundTheProcessStopsOrChoosesAgainWithoutTheLocalRoutes, "LOCATE-4", at_least(40)) {
    auto parts = with_matching_routes();
    auto dice = any_dice();
    auto& routes = parts.searched().routes;
    routes.front().address = Address("LOCAL");
    // The LOCAL route must be a candidate: it is mirrored, or no route is.
    if (!routes.front().mirror_address)
        for (auto& route : routes) route.mirror_address.reset();
    auto const is_local = [](Route const& route) { return route.address.is_local(); };

    auto found =
        without_routes(parts, [&](Route const& route) { return !is_local(route) && route.mirror_address; });
    auto const home = place_service(dice, found);
    expect_permitted(found, Deliver{home});

    misplace_service(dice, parts);
    Lines expected = {line(undeliverable(parts))};
    auto const others = without_routes(parts, is_local);
    if (!others.searched().routes.empty()) expected = joined(expected, permitted(others));
    interest.when(expected.size() > 1);
    expect_permitted(with_shadowed_routes(parts), expected);
}

PROPERTY(ADeliveryGoesToAnEnabledDatabaseThatHasTheService,
         "LOCATE-1, LOCATE-2, LOCATE-3, ENABLED-1, identified-database-without-service", at_least(30)) {
    auto const parts = with_local_routes();
    for (auto const& way : ways(parts, {}, OtherReadings::explored)) {
        auto const* delivery = std::get_if<Deliver>(&way.outcome);
        if (delivery == nullptr) continue;
        interest.when(true);
        auto const& database = parts.database(delivery->database);
        RC_ASSERT(database.broker == Broker::enabled);
        RC_ASSERT((offers(database, parts.message.to_service_name) ||
                   way.deviations.contains(Reading::identified_database_without_service)));
    }
}

PROPERTY(WithAnIdentifierADeliveryGoesToTheDatabaseThatHasIt, "LOCATE-1, REPLY-1, MATCH-6", at_least(30)) {
    auto const parts = with_local_routes({.identifiers = Identifiers::given});
    for (auto const& way : ways(parts, {}, OtherReadings::explored)) {
        auto const* delivery = std::get_if<Deliver>(&way.outcome);
        if (delivery == nullptr) continue;
        interest.when(true);
        RC_ASSERT(has_identifier(parts.database(delivery->database), *parts.message.to_broker_instance));
    }
}

}  // namespace
}  // namespace ssbroute::testing

#include "conformance/strength/sample_scenarios.hpp"

#include <fmt/format.h>
#include <initializer_list>

#include "conformance/derived/route_kind.hpp"
#include "conformance/generation/drawing.hpp"
#include "model/ascii.hpp"

namespace ssbroute::strength {
namespace {

using conformance::RouteDestination;
using conformance::RouteScope;
using generation::Dice;

constexpr auto own_address = "TCP://own.example:4022";

template <typename Value>
Value one_of(Dice& dice, std::initializer_list<Value> values) {
    return *(values.begin() + dice.below(values.size()));
}

// Numbers 0 to 2 belong to databases.
BrokerIdentifier guid(std::size_t number) {
    return BrokerIdentifier(fmt::format("abcdef00-0000-4000-8000-00000000000{}", number));
}

BrokerIdentifier any_guid(Dice& dice) {
    auto const identifier = guid(one_of<std::size_t>(dice, {1, 2, 2, 3, 3}));
    return dice.percent(15) ? generation::respelled(dice, identifier) : identifier;
}

ServiceName same_or_similar(Dice& dice, std::string const& name) {
    if (dice.percent(65)) return ServiceName(name);
    return ServiceName(one_of(dice, {ascii::lower(name), name.substr(0, name.size() - 2), name.substr(2),
                                     name + "s", name + " ", "My" + name, std::string("Billing")}));
}

Route sample_route(Dice& dice, std::size_t number, std::string const& service) {
    auto const& kind =
        conformance::route_kinds[dice.below(conformance::route_kinds.size() - (dice.percent(50) ? 2 : 0))];
    Address const network(dice.percent(15) ? own_address
                                           : fmt::format("TCP://host{}.example:4022", dice.below(3)));
    Route route{
        fmt::format("route{}", number), std::nullopt, std::nullopt, std::nullopt, network, std::nullopt};
    if (kind.scope != RouteScope::catch_all)
        route.remote_service_name = same_or_similar(
            dice, kind.scope == RouteScope::dynamic_routing ? dynamic_routing_service : service);
    if (kind.scope == RouteScope::identified) route.broker_instance = any_guid(dice);
    if (kind.destination == RouteDestination::local)
        route.address = Address(dice.percent(15) ? "local" : "LOCAL");
    if (kind.destination == RouteDestination::transport)
        route.address = Address(dice.percent(15) ? "transport" : "TRANSPORT");
    if (kind.destination == RouteDestination::mirrored)
        route.mirror_address = Address("TCP://partner.example:4022");
    if (dice.percent(35))
        route.lifetime = generation::noon().after_seconds(
            one_of<std::int64_t>(dice, {-9'000'000, -5, 5, 9'000'000, 3'000'000'000}));
    return route;
}

generation::ScenarioParts sample_scenario(Dice& dice) {
    std::string const service = dice.percent(50) ? "Stock" : "TCP://depot.example:4022/Stock";
    generation::ScenarioParts parts{generation::noon()};
    if (dice.percent(65)) parts.message_forwarding = MessageForwarding::enabled;
    parts.addresses.emplace_back(own_address);
    if (dice.percent(30)) parts.pending_route_requests.emplace_back(service);
    for (auto const* name : {"msdb", "Shop", "Depot"}) {
        generation::DatabaseParts database{name, guid(parts.databases.size()),
                                           dice.percent(6) ? Broker::disabled : Broker::enabled};
        if (dice.percent(40)) database.services.push_back(same_or_similar(dice, service));
        for (auto count = one_of<std::size_t>(dice, {0, 1, 1, 2, 2, 3, 4}); count > 0; --count)
            database.routes.push_back(sample_route(dice, count, service));
        parts.databases.push_back(std::move(database));
    }
    generation::shuffle(dice, parts.databases);
    auto& message = parts.message;
    message.to_service_name = ServiceName(service);
    if (dice.percent(50)) message.origin_database = dice.percent(20) ? "msdb" : "Shop";
    if (dice.percent(50)) message.sent_by = SentBy::target;
    if (dice.percent(50)) message.to_broker_instance = any_guid(dice);
    if (dice.percent(20)) message.conversation_begun_at = generation::noon().after_seconds(-1);
    return parts;
}

}  // namespace

std::vector<generation::ScenarioParts> sample_scenarios(std::size_t count) {
    generation::SeededDice dice(1);
    std::vector<generation::ScenarioParts> scenarios;
    while (scenarios.size() < count) scenarios.push_back(sample_scenario(dice));
    return scenarios;
}

}  // namespace ssbroute::strength

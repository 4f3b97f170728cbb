#include "conformance/deduplication/shapes.hpp"

#include <fmt/format.h>
#include <string>
#include <utility>

namespace ssbroute::conformance::deduplication {
namespace {

// Capitalizes the letters of a lowercase word that the bits of `variant` select.
std::string in_mixed_case(std::string word, std::size_t variant) {
    for (char& letter : word) {
        if (variant % 2 == 1) letter = static_cast<char>(letter - 'a' + 'A');
        variant /= 2;
    }
    return word;
}

Route competing_route(Shape const& shape, std::size_t serial, Side side, std::size_t copy,
                      std::size_t address = 0) {
    bool const is_first = side == Side::first;
    std::string_view const site = is_first ? "east" : "west";
    auto const variant = [&](Difference difference) { return shape.difference == difference ? copy : 0; };

    auto const spelling = variant(Difference::address_spelling);
    std::string_view const suffix = address == 0 ? "" : "b";
    Route route{
        .name = fmt::format("{}_{}_{}{}", site, serial, copy + 1, suffix),
        .address = Address(fmt::format("TCP://{}{}{}.{}:4022{}", site, serial, suffix,
                                       in_mixed_case("example", spelling), spelling % 2 == 1 ? "/" : ""))};
    if (shape.type != RouteType::catch_all)
        route.remote_service_name = ServiceName(fmt::format("Stock{}", serial));
    if (shape.type != RouteType::catch_all && shape.type != RouteType::service_name)
        route.broker_instance = BrokerIdentifier(
            fmt::format("{}{}00{}-0000-4000-8000-{:012}",
                        is_first && shape.difference == Difference::identifier_spelling ? 'A' : 'a',
                        !is_first && shape.layout == Layout::two_identifiers ? 2 : 1,
                        in_mixed_case("cafe", variant(Difference::identifier_spelling)), serial));
    if (shape.type == RouteType::mirrored)
        route.mirror_address = Address(
            fmt::format("TCP://{}{}-mirror{}.example:4022", site, serial, variant(Difference::mirror) + 1));
    if (shape.difference == Difference::lifetime) {
        constexpr int seconds_per_day = 86'400;
        auto const days = static_cast<int>(1 + copy + (is_first ? 0 : copies));
        route.lifetime = generation::noon().after_seconds(std::int64_t{days} * seconds_per_day);
    }
    return route;
}

}  // namespace

Contest draw_contest(Shape const& shape, Side copied, generation::Dice& dice) {
    auto const serial = dice.below(100'000'000);

    generation::ScenarioParts scenario{.databases = {{"Shop"}, {"msdb"}}};
    scenario.message.to_service_name = ServiceName(fmt::format("Stock{}", serial));
    if (shape.type != RouteType::picked_identifier)
        scenario.message.to_broker_instance = competing_route(shape, serial, Side::second, 0).broker_instance;
    if (shape.difference == Difference::lifetime) scenario.now = generation::noon();
    if (shape.is_incoming)
        scenario.message_forwarding = MessageForwarding::enabled;
    else
        scenario.message.origin_database = "Shop";

    for (auto const side : {Side::first, Side::second})
        for (std::size_t copy = 0; copy < (side == copied ? copies : 1); ++copy)
            for (std::size_t address = 0; address < shape.addresses_per_side(); ++address)
                scenario.searched().routes.push_back(competing_route(shape, serial, side, copy, address));
    std::vector<Address> copied_addresses;
    for (std::size_t address = 0; address < shape.addresses_per_side(); ++address)
        copied_addresses.push_back(competing_route(shape, serial, copied, 0, address).address);
    return {std::move(scenario), std::move(copied_addresses)};
}

}  // namespace ssbroute::conformance::deduplication

// "Route definitions": what a routing table may hold.
#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/routing_table.hpp"
#include "routing/route_definition.hpp"
#include "support/generators.hpp"
#include "support/property.hpp"
#include "support/similar_values.hpp"

namespace ssbroute::testing {
namespace {

// Records the definition for the counterexample.
std::vector<Refusal> checked(RouteDefinition const& definition) {
    std::string options;
    auto const add = [&](std::string const& name, auto const& value, char const* quote) {
        if (value) options += (options.empty() ? "" : ", ") + name + " = " + quote + words(*value) + quote;
    };
    add("SERVICE_NAME", definition.service_name, "'");
    add("BROKER_INSTANCE", definition.broker_instance, "'");
    add("LIFETIME", definition.lifetime, "");
    add("ADDRESS", definition.address, "'");
    add("MIRROR_ADDRESS", definition.mirror_address, "'");
    current_run().add_event("CREATE ROUTE R WITH " + options);
    return refusals(definition);
}

PROPERTY(ARouteIsTakenWhenItIsWellFormedAndOnlyThen, "", at_least(20)) {
    auto const route = *routes(*messages());
    // DEFINE-6 does not require the port.
    auto const with_port = [](Address const& one) {
        return one == Address("TCP://a") ? Address("TCP://a:9") : one;
    };
    auto complete = route;
    complete.address = with_port(route.address);
    if (route.mirror_address) complete.mirror_address = with_port(*route.mirror_address);
    interest.when(is_well_formed(complete));
    REQUIRE_EQ(checked(definition_of(route)).empty(), is_well_formed(complete));
}

using OptionText = std::optional<std::string>;

RouteDefinition any_definition() {
    auto const addresses =
        rc::gen::element<OptionText>(std::nullopt, std::nullopt, "", "LOCAL", "transport", "TCP://a:4022",
                                     "tcp://A:4022", "TCP://b:4022", "TCP://a", "a:4022");
    return {.service_name = *rc::gen::element<OptionText>(std::nullopt, "", "Svc", dynamic_routing_service),
            .broker_instance = *rc::gen::element<OptionText>(std::nullopt, std::nullopt, "", "identifier"),
            .address = *addresses,
            .mirror_address = *addresses};
}

// Asserts that the rule rejects the definition if and only if `is_broken`, and returns that.
bool expect_rejection(RouteDefinition const& definition, DefinitionRule rule, bool is_broken) {
    auto const all = checked(definition);
    bool const is_rejected =
        std::any_of(all.begin(), all.end(), [&](Refusal const& one) { return one.rule == rule; });
    auto const verdict = [&](bool rejects) {
        return words(rule) + (rejects ? " rejects it" : " accepts it");
    };
    REQUIRE_EQ(verdict(is_rejected), verdict(is_broken));
    return is_broken;
}

PROPERTY(AnEmptyOptionIsRejected, "DEFINE-1", at_least(30)) {
    auto const one = any_definition();
    std::set const options = {one.service_name, one.broker_instance, one.address, one.mirror_address};
    interest.when(expect_rejection(one, DefinitionRule::define_1, options.contains("")));
}

PROPERTY(AnOptionThatExceedsItsColumnIsRejected, "DEFINE-2", at_least(20)) {
    auto one = any_definition();
    std::vector const options = {&one.broker_instance, &one.service_name, &one.address, &one.mirror_address};
    auto const place = *rc::gen::element<std::size_t>(0, 1, 2, 3);
    auto const length = *rc::gen::element<std::size_t>(1, 128, 129, 256, 257);
    // The length is in UTF-16 code units, of which the last of these characters has two.
    auto const first = *rc::gen::element<std::string>("x", "é", "注", "𠀀");
    *options[place] = first + std::string(length - (first == "𠀀" && length > 1 ? 2 : 1), 'x');
    interest.when(expect_rejection(one, DefinitionRule::define_2, length > (place == 0 ? 128U : 256U)));
}

PROPERTY(AMirrorAddressRequiresAServiceNameAndAnIdentifier, "DEFINE-3", at_least(30)) {
    auto const one = any_definition();
    interest.when(expect_rejection(one, DefinitionRule::define_3,
                                   one.mirror_address && !(one.service_name && one.broker_instance)));
}

PROPERTY(AnIdentifierRequiresAServiceName, "DEFINE-4", at_least(5)) {
    auto const one = any_definition();
    interest.when(expect_rejection(one, DefinitionRule::define_4, one.broker_instance && !one.service_name));
}

PROPERTY(AMirroredRouteIsNeitherLocalNorTransport, "DEFINE-5", at_least(20)) {
    auto const one = any_definition();
    auto const is_keyword = [](OptionText const& text) { return text == "LOCAL" || text == "transport"; };
    interest.when(
        expect_rejection(one, DefinitionRule::define_5,
                         one.mirror_address && (is_keyword(one.address) || is_keyword(one.mirror_address))));
}

PROPERTY(AMalformedAddressIsRejected, "DEFINE-6", at_least(25)) {
    auto const one = any_definition();
    std::set const addresses = {one.address, one.mirror_address};
    interest.when(expect_rejection(one, DefinitionRule::define_6,
                                   addresses.contains("") || addresses.contains("a:4022")));
}

PROPERTY(ATransportRouteHasNoServiceName, "DEFINE-7", at_least(3)) {
    auto const one = any_definition();
    interest.when(
        expect_rejection(one, DefinitionRule::define_7, one.address == "transport" && one.service_name));
}

PROPERTY(TheAddressAndTheMirrorAddressDiffer, "DEFINE-9", at_least(4)) {
    auto const one = any_definition();
    auto const normalized = [](OptionText const& text) {
        return text == "tcp://A:4022" ? "TCP://a:4022" : text;
    };
    interest.when(expect_rejection(one, DefinitionRule::define_9,
                                   one.address && normalized(one.address) == normalized(one.mirror_address)));
}

PROPERTY(PartnersMayDifferOnlyInTheHostOrOnlyInThePort, "DEFINE-9, DEFINE-6", at_least(50)) {
    auto dice = any_dice();
    auto const addresses = draw_similar_addresses(dice);
    RouteDefinition const one{.address = addresses.first, .mirror_address = addresses.second};
    interest.when(!expect_rejection(one, DefinitionRule::define_9, addresses.are_equal));
    expect_rejection(one, DefinitionRule::define_6, false);
}

PROPERTY(ARouteToTheDynamicRoutingServiceHasNoIdentifier, "DEFINE-10", at_least(5)) {
    auto const one = any_definition();
    interest.when(expect_rejection(one, DefinitionRule::define_10,
                                   one.service_name == dynamic_routing_service && one.broker_instance));
}

PROPERTY(ALifetimeIsPositiveAndInRangeOrRefused, "DEFINE-8", at_least(20)) {
    auto const seconds = *rc::gen::element<std::int64_t>(-1, 0, 1, 2147483647, 2147483648);
    bool const in_range = seconds > 0 && seconds <= 2147483647;
    interest.when(!in_range);
    RouteDefinition const definition{.lifetime = seconds, .address = "LOCAL"};
    REQUIRE_EQ(checked(definition).empty(), in_range);
}

PROPERTY(ATableHoldsNoNameTwice, "DEFINE-11", at_least(20)) {
    auto const names =
        *rc::gen::container<std::vector<std::string>>(rc::gen::element<std::string>("a", "b", "é", "è"));
    bool const unique = std::set(names.begin(), names.end()).size() == names.size();
    interest.when(!unique);
    std::vector<Route> table;
    table.reserve(names.size());
    for (auto const& name : names) table.push_back({.name = name, .address = Address("LOCAL")});
    current_run().add_event("create routes named " + words(names));
    REQUIRE_EQ(RoutingTable::create(table).has_value(), unique);
}

}  // namespace
}  // namespace ssbroute::testing

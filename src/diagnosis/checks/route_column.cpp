#include "diagnosis/checks/route_column.hpp"

#include "diagnosis/estate/host_and_port.hpp"
#include "diagnosis/lookup.hpp"
#include "routing/route_definition.hpp"

namespace ssbroute::diagnosis {
namespace {

// The first option that breaks the rule on its own.
std::string_view column_breaking(DefinitionRule rule, Route const& route) {
    auto const breaks = [rule](RouteDefinition const& option) {
        return any_of(refusals(option), [rule](Refusal const& one) { return one.rule == rule; });
    };
    auto const all = definition_of(route);
    if (breaks({.service_name = all.service_name})) return "remote_service_name";
    if (breaks({.broker_instance = all.broker_instance})) return "broker_instance";
    return breaks({.address = all.address}) ? "address" : "mirror_address";
}

}  // namespace

std::string_view route_column(Kind kind, Route const& route) {
    switch (kind) {
        case Kind::empty_option: return column_breaking(DefinitionRule::define_1, route);
        case Kind::overlong_option: return column_breaking(DefinitionRule::define_2, route);
        case Kind::malformed_address:
        case Kind::port_missing: return column_breaking(DefinitionRule::define_6, route);
        case Kind::port_of_database_engine:
            return host_and_port(route.address.text()).port == database_engine_port ? "address"
                                                                                    : "mirror_address";
        case Kind::own_address:
        case Kind::own_address_without_delivery:
        case Kind::transport_without_address: return "address";
        case Kind::mirror_address_repeats_address:
        case Kind::incomplete_mirrored_route:
        case Kind::different_mirror_addresses: return "mirror_address";
        case Kind::identifier_is_no_guid:
        case Kind::identifier_without_service_name:
        case Kind::local_route_with_unknown_identifier: return "broker_instance";
        case Kind::expired_route:
        case Kind::route_expires_soon:
        case Kind::lifetime_out_of_range: return "lifetime";
        case Kind::similar_service_names:
        case Kind::service_name_is_route_name:
        case Kind::transport_with_service_name: return "remote_service_name";
        default: return {};
    }
}

}  // namespace ssbroute::diagnosis

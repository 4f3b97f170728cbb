// Definitions that the server would refuse, and some that it takes and that cannot be meant.
#include <algorithm>
#include <array>
#include <fmt/format.h>

#include "diagnosis/checks/checks.hpp"
#include "model/stand_in.hpp"
#include "routing/route_definition.hpp"

namespace ssbroute::diagnosis {
namespace {

struct Refused {
    DefinitionRule rule;
    Kind kind;
    std::string_view advice;
};

// DEFINE-1 to DEFINE-10, in the order of the rules.
constexpr std::array refused = {
    Refused{DefinitionRule::define_1, Kind::empty_option, "Omit the option to match any value."},
    Refused{DefinitionRule::define_2, Kind::overlong_option,
            "Check the value; it must fit its column in sys.routes."},
    Refused{
        DefinitionRule::define_3, Kind::incomplete_mirrored_route,
        "Specify SERVICE_NAME, and set BROKER_INSTANCE to the service_broker_guid of the mirrored database."},
    Refused{DefinitionRule::define_4, Kind::identifier_without_service_name,
            "Specify SERVICE_NAME too. Omitting both options would make this a catch-all route."},
    Refused{DefinitionRule::define_5, Kind::mirrored_special_address,
            "Specify the network addresses of both mirroring partners, or omit MIRROR_ADDRESS."},
    Refused{DefinitionRule::define_6, Kind::malformed_address,
            "Use the format TCP://host:port, with the port of that server's Service Broker endpoint."},
    Refused{DefinitionRule::define_7, Kind::transport_with_service_name,
            "Replace TRANSPORT with the network address of the service."},
    Refused{DefinitionRule::define_8, Kind::lifetime_out_of_range,
            "Omit LIFETIME if the route should never expire."},
    Refused{DefinitionRule::define_9, Kind::mirror_address_repeats_address,
            "Specify the other mirroring partner's address, or omit MIRROR_ADDRESS."},
    Refused{DefinitionRule::define_10, Kind::dynamic_routing_with_identifier, "Omit BROKER_INSTANCE."},
};

bool lacks_only_the_port(Address const& address) {
    return !address.is_well_formed() && Address(address.text() + ":4022").is_well_formed();
}

bool only_ports_are_missing(Route const& route) {
    auto const fits = [](Address const& address) {
        return address.is_well_formed() || lacks_only_the_port(address);
    };
    return fits(route.address) && (!route.mirror_address || fits(*route.mirror_address));
}

// The route as the server would be asked for it now.
RouteDefinition definition_at(Route const& route, UtcTime now) {
    auto definition = definition_of(route);
    // Refusals quote the identifier.
    if (route.broker_instance && is_stand_in(*route.broker_instance))
        definition.broker_instance = "<service_broker_guid>";
    // What has expired was in range once.
    if (route.lifetime && *route.lifetime > now)
        definition.lifetime = std::max<std::int64_t>(1, route.lifetime->unix_seconds() - now.unix_seconds());
    return definition;
}

// DEFINE-1 to DEFINE-10, by the rules themselves.
void check_refusals(Table const& table, Route const& route, UtcTime now, Findings& findings) {
    for (auto const& refusal : refusals(definition_at(route, now))) {
        auto const& found = *std::find_if(refused.begin(), refused.end(),
                                          [&](Refused const& one) { return one.rule == refusal.rule; });
        auto kind = found.kind;
        if (kind == Kind::malformed_address && only_ports_are_missing(route)) kind = Kind::port_missing;
        auto const number =
            refusal.message_number ? fmt::format(" (message {})", *refusal.message_number) : std::string();
        findings.add(kind, table, {&route},
                     fmt::format("SQL Server would reject route {}: {}{}.", in_quotes(route.name),
                                 refusal.message, number),
                     std::string(found.advice));
    }
}

// What compares identifiers compares GUIDs as GUIDs and everything else as text; databases have GUIDs.
void check_identifier(Table const& table, Route const& route, Findings& findings) {
    auto const& identifier = route.broker_instance;
    if (!identifier || identifier->is_guid() || identifier->text().empty()) return;
    findings.add(Kind::identifier_is_no_guid, table, {&route},
                 fmt::format("Route {} has the broker identifier {}, which is not a GUID.",
                             in_quotes(route.name), in_quotes(identifier->text())),
                 "Use the target database's service_broker_guid from sys.databases.");
}

bool has_port_of_database_engine(Address const& address) {
    return address.is_network() && address.is_well_formed() && address.canonical().ends_with(":1433");
}

void check_port(Table const& table, Route const& route, Findings& findings) {
    auto const& mirror = route.mirror_address;
    bool const in_address = has_port_of_database_engine(route.address);
    if (!in_address && !(mirror && has_port_of_database_engine(*mirror))) return;
    findings.add(Kind::port_of_database_engine, table, {&route},
                 fmt::format("Route {} points to {}, but 1433 is the default port for client connections.",
                             in_quotes(route.name), in_address ? route.address.text() : mirror->text()),
                 "Use the port of that server's Service Broker endpoint (see sys.tcp_endpoints), which is "
                 "usually 4022.");
}

bool is_suspicious(Route const& route, UtcTime now) {
    auto const& mirror = route.mirror_address;
    return !refusals(definition_at(route, now)).empty() ||
           (route.broker_instance && !route.broker_instance->is_guid()) ||
           has_port_of_database_engine(route.address) || (mirror && has_port_of_database_engine(*mirror));
}

// DEFINE-11. The names of routes are unique in their database; under most collations, names that only look
// alike are the same name.
void check_route_names(Table const& table, std::vector<Route const*> const& as_given, Findings& findings) {
    for (auto const& group : table.route_names.groups()) {
        std::vector<Route const*> alike;
        alike.reserve(group.size());
        for (auto const place : group) alike.push_back(as_given[place]);
        bool const equal = std::all_of(alike.begin(), alike.end(), [&](Route const* other) {
            return other->name == alike.front()->name;
        });
        if (equal)
            findings.add(
                Kind::duplicate_route_name, table, alike,
                fmt::format("There are {} routes named {}.", alike.size(), in_quotes(alike.front()->name)),
                "Give each route a unique name.");
        else
            findings.add(Kind::similar_route_names, table, alike,
                         fmt::format("The names of routes {} differ only in case, width or surrounding "
                                     "space. Many collations treat them as the same name.",
                                     listed(alike)),
                         "Re-create one of them under a distinct name.");
    }
}

}  // namespace

void check_definitions(Table const& table, UtcTime now, Findings& findings) {
    std::vector<std::uint32_t> suspicious;
    for (std::size_t i = 0; i < table.routes.size(); ++i)
        if (is_suspicious(*table.routes[i], now)) suspicious.push_back(table.given[i]);
    std::sort(suspicious.begin(), suspicious.end());

    auto const as_given = table.database.routes.as_given();
    for (auto const place : suspicious) {
        auto const& route = *as_given[place];
        check_refusals(table, route, now, findings);
        check_identifier(table, route, findings);
        check_port(table, route, findings);
    }
    check_route_names(table, as_given, findings);
}

}  // namespace ssbroute::diagnosis

// Definitions that the server would refuse, and some that it takes and that cannot be meant.
#include <algorithm>
#include <array>
#include <fmt/format.h>

#include "diagnosis/checks/checks.hpp"
#include "diagnosis/fixes/change_check.hpp"
#include "diagnosis/fixes/proposals.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/topics.hpp"
#include "routing/route_definition.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr std::array definition_kinds = {
    KindEntry{
        .kind = Kind::empty_option,
        .id = "empty-option",
        .severity = Severity::error,
        .sentence = "A route option is empty.",
        .remedy = "Give the option a value, or omit it.",
        .rules = {"DEFINE-1"},
        .example_command = "lint --lenient",
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = '', ADDRESS = 'TCP://parts:4022';)",
    },
    KindEntry{
        .kind = Kind::overlong_option,
        .id = "overlong-option",
        .severity = Severity::error,
        .sentence = "A route option is longer than its column in the catalog.",
        .remedy = "Shorten the value.",
        .rules = {"DEFINE-2"},
        .example_command = "lint --lenient",
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock',
    BROKER_INSTANCE = '6f9619ff-8b86-d011-b42d-00c04fc964ff,\
6f9619ff-8b86-d011-b42d-00c04fc964ff,\
6f9619ff-8b86-d011-b42d-00c04fc964ff,\
6f9619ff-8b86-d011-b42d-00c04fc964ff',
    ADDRESS = 'TCP://parts:4022';)",
    },
    KindEntry{
        .kind = Kind::incomplete_mirrored_route,
        .id = "incomplete-mirrored-route",
        .severity = Severity::error,
        .sentence = "A mirrored route lacks a service name or a broker identifier.",
        .remedy = "Specify both SERVICE_NAME and BROKER_INSTANCE.",
        .rules = {"DEFINE-3"},
        .route_column = "mirror_address",
        .example_command = "lint --lenient",
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022',
    MIRROR_ADDRESS = 'TCP://parts2:4022';)",
    },
    KindEntry{
        .kind = Kind::identifier_without_service_name,
        .id = "identifier-without-service-name",
        .severity = Severity::error,
        .sentence = "A route has a broker identifier but no service name, so it never matches.",
        .remedy = "Add SERVICE_NAME.",
        .rules = {"DEFINE-4", "MATCH-5", "identifier-only-route"},
        .route_column = "broker_instance",
        .example_command = "lint --lenient",
        .example = R"(
CREATE ROUTE ToStock WITH BROKER_INSTANCE = '6f9619ff-8b86-d011-b42d-00c04fc964ff',
    ADDRESS = 'TCP://parts:4022';)",
    },
    KindEntry{
        .kind = Kind::mirrored_special_address,
        .id = "mirrored-special-address",
        .severity = Severity::error,
        .sentence = "A mirrored route has the address LOCAL or TRANSPORT.",
        .remedy = "Use the network addresses of the two partners.",
        .rules = {"DEFINE-5", "CHOOSE-1"},
        .example_command = "lint --lenient",
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock',
    BROKER_INSTANCE = '6f9619ff-8b86-d011-b42d-00c04fc964ff', ADDRESS = 'LOCAL',
    MIRROR_ADDRESS = 'TCP://parts2:4022';)",
    },
    KindEntry{
        .kind = Kind::malformed_address,
        .id = "malformed-address",
        .severity = Severity::error,
        .sentence = "An address is not LOCAL, TRANSPORT or TCP://host:port.",
        .remedy = "Correct the address.",
        .rules = {"DEFINE-6"},
        .cause = Kind::route_with_wrong_address,
        .example_command = "lint --lenient",
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'parts:4022';)",
    },
    KindEntry{
        .kind = Kind::port_missing,
        .id = "port-missing",
        .severity = Severity::warning,
        .sentence = "A network address has no port, and the documentation does not say which one is used.",
        .remedy = "Add the port of the Service Broker endpoint.",
        .rules = {"DEFINE-6"},
        .route_column = "address",
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts';)",
    },
    KindEntry{
        .kind = Kind::transport_with_service_name,
        .id = "transport-with-service-name",
        .severity = Severity::error,
        .sentence = "A TRANSPORT route has a service name.",
        .remedy = "Omit SERVICE_NAME, or use a network address.",
        .rules = {"DEFINE-7", "TRANSPORT-1"},
        .route_column = "remote_service_name",
        .example_command = "lint --lenient",
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TRANSPORT';)",
    },
    KindEntry{
        .kind = Kind::lifetime_out_of_range,
        .id = "lifetime-out-of-range",
        .severity = Severity::error,
        .sentence = "A route's lifetime is out of range.",
        .remedy = "Use a lifetime that fits in an int, or omit it.",
        .rules = {"DEFINE-8"},
        .route_column = "lifetime",
        .example_language = "csv",
        .example = R"(
database_name,name,remote_service_name,broker_instance,lifetime,address
Sales,ToStock,Stock,NULL,9999-01-01 00:00:00,TCP://parts:4022)",
    },
    KindEntry{
        .kind = Kind::mirror_address_repeats_address,
        .id = "mirror-address-repeats-address",
        .severity = Severity::error,
        .sentence = "Both addresses of a mirrored route are the same.",
        .remedy = "Use the other partner's address for MIRROR_ADDRESS.",
        .rules = {"DEFINE-9"},
        .route_column = "mirror_address",
        .example_command = "lint --lenient",
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock',
    BROKER_INSTANCE = '6f9619ff-8b86-d011-b42d-00c04fc964ff', ADDRESS = 'TCP://parts:4022',
    MIRROR_ADDRESS = 'TCP://parts:4022';)",
    },
    KindEntry{
        .kind = Kind::dynamic_routing_with_identifier,
        .id = "dynamic-routing-with-identifier",
        .severity = Severity::warning,
        .sentence = "A route to the dynamic routing service has a broker identifier.",
        .remedy = "Recreate the route without BROKER_INSTANCE.",
        .rules = {"DEFINE-10", "MATCH-4"},
        .example_command = "lint --lenient",
        .example = R"(
CREATE ROUTE Ask WITH SERVICE_NAME = 'SQL/ServiceBroker/BrokerConfiguration',
    BROKER_INSTANCE = '6f9619ff-8b86-d011-b42d-00c04fc964ff', ADDRESS = 'TCP://parts:4022';)",
    },
    // This has no example, because every input reader rejects such a table first.
    KindEntry{
        .kind = Kind::duplicate_route_name,
        .id = "duplicate-route-name",
        .severity = Severity::error,
        .sentence = "Two routes in one database have the same name.",
        .remedy = "Rename one of them.",
        .rules = {"DEFINE-11"},
    },
    KindEntry{
        .kind = Kind::similar_route_names,
        .id = "similar-route-names",
        .severity = Severity::warning,
        .sentence = "Two route names differ only in case, width or trailing spaces.",
        .remedy = "Rename one of them.",
        .rules = {"DEFINE-11"},
        .example_language = "json",
        .example = R"(
{"databases": [{"name": "msdb", "routes": [
    {"name": "AutoCreatedLocal", "address": "LOCAL"},
    {"name": "Stock", "remote_service_name": "Stock", "address": "TCP://parts:4022"},
    {"name": "STOCK", "remote_service_name": "Billing", "address": "TCP://billing:4022"}]}]})",
    },
    KindEntry{
        .kind = Kind::identifier_is_no_guid,
        .id = "identifier-is-no-guid",
        .severity = Severity::warning,
        .sentence = "A route's broker identifier is not a GUID, so no database has it.",
        .remedy = "Use the target database's service_broker_guid.",
        .rules = {"MATCH-1", "LOCATE-1"},
        .route_column = "broker_instance",
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', BROKER_INSTANCE = 'Parts',
    ADDRESS = 'TCP://parts:4022';)",
    },
    KindEntry{
        .kind = Kind::port_of_database_engine,
        .id = "port-of-database-engine",
        .severity = Severity::warning,
        .sentence = "A route uses port 1433, which is for client connections.",
        .remedy = "Use the port of the Service Broker endpoint.",
        .rules = {"DEFINE-6", "SEND-1"},
        .route_column = "address",
        .cause = Kind::route_with_wrong_address,
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:1433';)",
    },
};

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

// The route as the server would be asked for it now.
RouteDefinition definition_at(Route const& route, UtcTime now) {
    auto definition = definition_of(route);
    // What has expired was in range once.
    if (route.lifetime && *route.lifetime > now)
        definition.lifetime = std::max<std::int64_t>(1, route.lifetime->unix_seconds() - now.unix_seconds());
    return definition;
}

// The column of the first option that breaks the rule on its own.
std::string_view column_breaking(DefinitionRule rule, Route const& route) {
    auto const breaks = [rule](RouteDefinition const& option) {
        return any_of(refusals(option), [rule](Refusal const& one) { return one.rule == rule; });
    };
    auto const all = definition_of(route);
    if (breaks({.service_name = all.service_name})) return "remote_service_name";
    if (breaks({.broker_instance = all.broker_instance})) return "broker_instance";
    return breaks({.address = all.address}) ? "address" : "mirror_address";
}

// DEFINE-1 to DEFINE-10, by the rules themselves.
void check_refusals(Table const& table, Route const& route, UtcTime now, Findings& findings) {
    auto definition = definition_at(route, now);
    // Refusals quote the identifier.
    if (route.broker_instance && route.broker_instance->is_placeholder())
        definition.broker_instance = "<service_broker_guid>";
    for (auto const& refusal : refusals(definition)) {
        auto const& found = *std::find_if(refused.begin(), refused.end(),
                                          [&](Refused const& one) { return one.rule == refusal.rule; });
        auto const number =
            refusal.message_number ? fmt::format(" (message {})", *refusal.message_number) : std::string();
        auto& finding = findings.add(found.kind, table, {&route},
                                     fmt::format("Route {} does not have the documented form: {}{}.",
                                                 in_quotes(route.name), refusal.message, number),
                                     std::string(found.advice));
        // These rules apply to several options.
        if (is_one_of(refusal.rule, std::array{DefinitionRule::define_1, DefinitionRule::define_2,
                                               DefinitionRule::define_6}))
            finding.route_column = column_breaking(refusal.rule, route);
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
    auto& finding = findings.add(
        Kind::port_of_database_engine, table, {&route},
        fmt::format("Route {} points to {}, but 1433 is the default port for client connections.",
                    in_quotes(route.name), in_address ? route.address.text() : mirror->text()),
        "Use the port of that server's Service Broker endpoint (see sys.tcp_endpoints), which is "
        "usually 4022.");
    if (!in_address) finding.route_column = "mirror_address";
}

void check_missing_port(Estate const& estate, Table const& table, Route const& route, Findings& findings) {
    auto const addresses = network_addresses_of(route);
    auto const portless = std::find_if(addresses.begin(), addresses.end(), is_portless);
    if (portless == addresses.end()) return;
    auto& finding = findings.add(
        Kind::port_missing, table, {&route},
        fmt::format("Route {} points to {}, which has no port. The documentation does not say which port is "
                    "used, so messages that take this route may not arrive.",
                    in_quotes(route.name), portless->text()),
        "Use the format TCP://host:port, with the port of that server's Service Broker endpoint.");
    if (portless != addresses.begin()) finding.route_column = "mirror_address";
    offer(estate, finding,
          add_ports(estate, {estate.index().servers.at(finding.server), finding.database}, route));
}

bool is_suspicious(Route const& route, UtcTime now) {
    auto const& mirror = route.mirror_address;
    return !refusals(definition_at(route, now)).empty() || !route.address.is_well_formed() ||
           (mirror && !mirror->is_well_formed()) ||
           (route.broker_instance && !route.broker_instance->is_guid()) ||
           has_port_of_database_engine(route.address) || (mirror && has_port_of_database_engine(*mirror));
}

// See DEFINE-11. The names of routes are unique in their database; under most collations, names that only
// look alike are the same name.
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

Topic definition_topic() { return {"Route definitions", definition_kinds}; }

void check_definitions(Estate const& estate, Table const& table, Findings& findings) {
    auto const now = estate.now();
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
        check_missing_port(estate, table, route, findings);
    }
    check_route_names(table, as_given, findings);
}

}  // namespace ssbroute::diagnosis

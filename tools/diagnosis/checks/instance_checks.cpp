// Brokers, services and forwarding of one instance.
#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <unordered_set>

#include "diagnosis/assessment/dialog_checks.hpp"
#include "diagnosis/causes/cause.hpp"
#include "diagnosis/checks/checks.hpp"
#include "diagnosis/estate/copies.hpp"
#include "diagnosis/estate/destinations.hpp"
#include "diagnosis/fixes/change_check.hpp"
#include "diagnosis/fixes/proposals.hpp"
#include "diagnosis/fixes/route_reach.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/topics.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr std::array instance_kinds = {
    KindEntry{
        .kind = Kind::service_in_several_databases,
        .id = "service-in-several-databases",
        .severity = Severity::note,
        .sentence = "Several databases have a service with the same name, and any of them can get a message.",
        .remedy = "Specify the broker identifier in BEGIN DIALOG or in the route.",
        .rules = {"LOCATE-2", "LOCATE-3"},
        .example = R"(
USE Parts;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
USE PartsTest;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);)",
    },
    KindEntry{
        .kind = Kind::disabled_broker,
        .id = "disabled-broker",
        .severity = Severity::warning,
        .sentence = "A database has services or routes of its own, but its broker is disabled.",
        .remedy = "Enable the broker, unless the database is a restored copy.",
        .rules = {"ENABLED-1", "ENABLED-2"},
        .cause = Kind::broker_disabled,
        .example = R"(
USE Parts;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
ALTER DATABASE Parts SET DISABLE_BROKER;)",
    },
    KindEntry{
        .kind = Kind::disabled_msdb,
        .id = "disabled-msdb",
        .severity = Severity::error,
        .sentence = "The broker of msdb is disabled, so all incoming messages are dropped.",
        .remedy = "Stop SQL Server Agent and enable the broker.",
        .rules = {"ENABLED-3"},
        .cause = Kind::broker_disabled,
        .example = R"(
ALTER DATABASE msdb SET DISABLE_BROKER;)",
    },
    KindEntry{
        .kind = Kind::forwarding_disabled,
        .id = "forwarding-disabled",
        .severity = Severity::warning,
        .sentence = "A route in msdb leads to another server, but message forwarding is disabled.",
        .remedy = "Enable MESSAGE_FORWARDING if messages should pass through this server.",
        .rules = {"FORWARD-1", "forwarding-inactive"},
        .cause = Kind::forwarding_disabled,
        .example = R"(
CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 4022)
    FOR SERVICE_BROKER (MESSAGE_FORWARDING = DISABLED);
USE msdb;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022';)",
    },
    KindEntry{
        .kind = Kind::open_relay,
        .id = "open-relay",
        .severity = Severity::warning,
        .sentence = "The server forwards incoming messages for any service that it does not have.",
        .remedy = "Replace the catch-all route with one route for each forwarded service.",
        .rules = {"MATCH-5", "FORWARD-2"},
        .example = R"(
CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 4022)
    FOR SERVICE_BROKER (MESSAGE_FORWARDING = ENABLED);
USE msdb;
CREATE ROUTE Anywhere WITH ADDRESS = 'TRANSPORT';)",
    },
    KindEntry{
        .kind = Kind::forwarding_to_itself,
        .id = "forwarding-to-itself",
        .severity = Severity::error,
        .sentence = "A route in msdb forwards messages back to this server.",
        .remedy = "Use LOCAL or the address of the intended server.",
        .rules = {"FORWARD-2", "LOOP-1", "LOOP-2"},
        .cause = Kind::forwarding_loop,
        .depends_on = DoubtReason::port_assumed,
        .example = R"(
CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 4022)
    FOR SERVICE_BROKER (MESSAGE_FORWARDING = ENABLED);
USE msdb;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://localhost:4022';)",
    },
};

// A database that sends or offers something, as far as can be seen.
bool is_in_use(Database const& database) {
    return !user_services(database).empty() || any_of(database.routes.as_given(), [](Route const* route) {
        return route->remote_service_name || !route->address.is_local();
    });
}

// ENABLED-2: what such a database sends waits. ENABLED-1: its services and its identifier are not seen.
// ENABLED-3: without msdb's broker nothing arrives from outside.
void check_brokers(Estate const& estate, ServerId id, Findings& findings) {
    auto const& server = estate.server(id);
    // Without services or routes, nothing shows which databases need their broker.
    bool const is_use_unknown = server.assumed(DoubtReason::services_assumed) != nullptr &&
                                !any_of(server.instance.databases(), is_in_use);
    for (auto const& database : server.instance.databases()) {
        if (auto found = use_of_master(server, database); found && !user_services(database).empty()) {
            depend_on(*found, server.facts(database.name).broker.doubt());
            findings.add(std::move(*found));
        }
        bool const is_msdb = &database == &server.instance.msdb();
        bool const is_needed = is_msdb || is_in_use(database);
        bool const may_be_needed = is_use_unknown && !is_system_database(database.name) &&
                                   is_known_to_be(server.facts(database.name).broker, Broker::disabled);
        if (database.broker == Broker::enabled || server.is_standby(database.name) ||
            !(is_needed || may_be_needed))
            continue;
        if (auto restoring = restoring_database(server, database.name)) {
            if (is_needed) findings.add(std::move(*restoring));
            continue;
        }
        auto& finding =
            findings.add(is_msdb ? Kind::disabled_msdb : Kind::disabled_broker, server, database.name,
                         fmt::format("Service Broker is disabled in database {}, so {}.", database.name,
                                     is_msdb ? "all incoming messages are dropped"
                                             : "it can neither send nor receive messages"),
                         "");
        if (!is_needed) {
            finding.severity = Severity::warning;
            finding.notes.emplace_back("Its services were not given. If it has none, this is harmless.");
        }
        auto const& setting = server.facts(database.name).broker;
        if (setting) finding.place = setting->place;
        depend_on(finding, setting.doubt());
        if (auto const* duplicate = duplicate_of(estate, {id, database.name}); duplicate != nullptr)
            finding.notes.push_back(
                fmt::format("It has the same broker identifier as database {}{}, as after a restore.",
                            duplicate->database,
                            duplicate->server == id ? "" : " on " + estate.server(duplicate->server).name));
        offer(estate, finding, enable_broker(estate, {id, database.name}));
    }
}

void check_queues(Estate const& estate, ServerId id, Findings& findings) {
    auto const& server = estate.server(id);
    FactReader facts(estate);
    for (auto const& database : server.instance.databases())
        for (auto const* service : user_services(database)) {
            auto found = disabled_queue(estate, {id, database.name}, *service, facts);
            if (!found || server.is_standby(database.name) || ships_with_msdb(*service)) continue;
            found->service = service->text();
            findings.add(std::move(*found));
        }
}

// See LOCATE-3. Any database that has it; LOCATE-2 only helps senders in one of them.
void check_services(Server const& server, Instance const& instance, Findings& findings) {
    auto const databases = instance.databases();
    auto const with_services =
        std::count_if(databases.begin(), databases.end(), [](Database const& database) {
            return database.broker == Broker::enabled && !database.services.empty();
        });
    if (with_services < 2) return;

    std::unordered_set<std::string_view> seen;
    for (auto const& database : databases) {
        for (auto const& service : database.services) {
            if (is_built_in(service) || !seen.insert(service.text()).second) continue;
            auto const having_it = instance.databases_with_service(service);
            std::vector<std::string_view> names;
            names.reserve(having_it.size());
            for (auto const* one : having_it) names.emplace_back(one->name);
            if (names.size() < 2) continue;
            findings.add(Kind::service_in_several_databases, server, "",
                         fmt::format("Databases {} each have service {}. A conversation from elsewhere "
                                     "without a broker identifier can be delivered to any of them.",
                                     listed(names), in_quotes(service.text())),
                         "Specify the intended database's broker identifier in BEGIN DIALOG, or as the "
                         "route's BROKER_INSTANCE.");
        }
    }
}

std::string_view service_name_or_empty(Route const& route) {
    return route.remote_service_name ? route.remote_service_name->text() : std::string_view();
}

// The messages of msdb itself, such as those of event notifications ON SERVER, need no forwarding.
std::unordered_set<std::string_view> targets_of_msdb(Estate const& estate, Table const& msdb) {
    std::unordered_set<std::string_view> targets;  // the empty name stands for the catch-all routes
    auto const id = estate.index().servers.at(msdb.owner.name);
    if (!is_one_of(id, estate.index().forwarders)) return targets;
    for (auto const& one : estate.index().conversations) {
        if (one.server != id || one.message.origin_database != msdb.database.name) continue;
        auto const routing = msdb.router.route(one.message.to_service_name, one.message.to_broker_instance);
        if (!routing.matched.empty()) targets.insert(service_name_or_empty(routing.matched.front()));
    }
    return targets;
}

// The route's target has a return route to this msdb, as the collector of server-level event notifications
// does.
bool is_answered_in_msdb(Estate const& estate, Table const& msdb, Route const& route) {
    if (!route.remote_service_name) return false;
    Site const own{estate.index().servers.at(msdb.owner.name), msdb.database.name};
    ServiceName const notifications{std::string(built_in_services.front())};
    auto senders = user_services(msdb.database);
    senders.push_back(&notifications);
    return any_of(destinations_of(estate, {*route.remote_service_name, route.broker_instance}).sites,
                  [&](Site const& target) {
                      return any_of(senders, [&](ServiceName const* sender) {
                          auto const back = reach_of(estate, {target, own, *sender});
                          return back.reach >= Reach::destination && back.route->remote_service_name;
                      });
                  });
}

// See FORWARD-1. Incoming messages that choose such a route are dropped.
void check_forwarding_disabled(Estate const& estate, Table const& msdb, Findings& findings) {
    auto const targets = targets_of_msdb(estate, msdb);
    std::vector<Route const*> routes;
    for (auto const& matched : msdb.matched)
        for (auto const* route : matched.routing.remote_routes())
            if (!targets.contains(service_name_or_empty(*route)) &&
                !is_answered_in_msdb(estate, msdb, *route))
                routes.push_back(route);
    if (routes.empty()) return;
    auto& finding = findings.add(
        Kind::forwarding_disabled, msdb, routes,
        fmt::format("Incoming messages that use {} are dropped, because message forwarding is disabled.",
                    routes_listed(routes)),
        "If this server is meant to forward messages, set MESSAGE_FORWARDING = ENABLED on its endpoint. Keep "
        "any routes that msdb needs for its own messages, such as server-level event notifications. Other "
        "databases need routes of their own.");
    if (!msdb.owner.knows_forwarding())
        finding.assumptions.insert(finding.assumptions.begin(),
                                   doubt_about(DoubtReason::forwarding_assumed).in(finding.server));
    depend_on(finding, msdb.owner.endpoint().forwarding.doubt());
}

// MATCH-5 and FORWARD-2: whoever can connect to the endpoint can have anything passed on.
void check_open_relay(Table const& msdb, Findings& findings) {
    // The catch-all routes are the last set.
    if (msdb.matched.empty() || msdb.matched.back().routing.matched_by != Rule::match_5) return;
    auto const routes = msdb.matched.back().routing.remote_routes();
    if (routes.empty()) return;
    bool const to_anywhere = routes.front()->address.is_transport();
    findings.add(
        Kind::open_relay, msdb, routes,
        fmt::format("Incoming messages for any unknown service are forwarded by {}{}.", routes_listed(routes),
                    to_anywhere ? " to whatever address the service name contains" : ""),
        "To restrict forwarding, create a route for each service that needs it, including the initiating "
        "services. Then drop the catch-all route.");
}

// A mirrored route leads to the principal, which is the other partner while this server has the mirror.
bool leads_to_mirroring_partner(Server const& server, Route const& route) {
    return route.mirror_address && any_of(server.instance.databases(), [&](Database const& one) {
               return one.service_broker_guid == route.broker_instance && server.is_standby(one.name);
           });
}

// See FORWARD-2. A message that is incoming already is forwarded to such an address like to any other
// (LOOP-1), and comes back, until its forward count ends it (LOOP-2).
void check_forwarding_to_itself(Table const& msdb, Findings& findings) {
    for (auto const& matched : msdb.matched) {
        for (auto const* route : matched.routing.remote_routes()) {
            if (!msdb.instance().is_own_address(route->address)) continue;
            if (leads_to_mirroring_partner(msdb.owner, *route)) continue;
            findings.add(
                Kind::forwarding_to_itself, msdb, {route},
                fmt::format("Route {} forwards incoming messages to {}, which is this server, so they loop.",
                            in_quotes(route->name), route->address.text()),
                "Change its address to LOCAL, or to the address of the intended server.");
        }
    }
}

}  // namespace

Topic instance_topic() { return {"Databases and message forwarding", instance_kinds}; }

void check_instance(Estate const& estate, ServerId id, Findings& findings) {
    check_brokers(estate, id, findings);
    check_services(estate.server(id), estate.targets(id), findings);
    check_queues(estate, id, findings);
}

void check_forwarding(Estate const& estate, Table const& msdb, Findings& findings) {
    if (msdb.instance().message_forwarding() == MessageForwarding::disabled)
        return check_forwarding_disabled(estate, msdb, findings);
    check_open_relay(msdb, findings);
    check_forwarding_to_itself(msdb, findings);
}

}  // namespace ssbroute::diagnosis

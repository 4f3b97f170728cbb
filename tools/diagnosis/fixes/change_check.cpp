#include "diagnosis/fixes/change_check.hpp"

#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/estate/sending_service.hpp"
#include "diagnosis/fixes/apply.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/model/server_identity.hpp"
#include "diagnosis/walk/assumptions.hpp"
#include "diagnosis/walk/decision_facts.hpp"
#include "diagnosis/walk/gaps.hpp"
#include "model/ascii.hpp"
#include "routing/route_definition.hpp"

namespace ssbroute::diagnosis {
namespace {

// A fix, and the hop whose cause it is for.
struct Proposal {
    TripHop const& at;
    Diagnostic const& cause;
    Site site;

    [[nodiscard]] Server const& server() const { return at.estate.server(site.server); }
    [[nodiscard]] sql::Change const& change() const { return cause.fix->change; }
    [[nodiscard]] bool changes_route() const { return resulting_route(change()) != nullptr; }
};

bool is_managed(Server const& server) {
    return is_known_to_be(server.background.facts.is_managed_instance, true);
}

bool is_named_instance(Server const& server) {
    auto const& own_name = server.background.facts.server_name;
    return (own_name ? own_name->value : server.name).find('\\') != std::string::npos;
}

std::optional<Objection> opens_port(Proposal const& proposal) {
    if (!std::holds_alternative<sql::CreateEndpoint>(proposal.change())) return std::nullopt;
    return Objection{Condition::verifiable,
                     "The input does not show how the servers authenticate each other.",
                     "Which authentication do the other endpoints use?"};
}

bool suits_managed_instance(Proposal const& proposal, Route const& route) {
    auto const& estate = proposal.at.estate;
    return route.address.is_local() ||
           any_of(estate.index().hosts.resolve(proposal.site.server, route.address),
                  [&](HostMatch const& match) { return is_managed(estate.server(match.server)); });
}

std::optional<Objection> cannot_run(Proposal const& proposal) {
    auto const& facts = proposal.server().facts(proposal.site.database);
    if (is_known_to_be(facts.is_offline, true) || is_known_to_be(facts.is_read_only, true) ||
        is_known_to_be(facts.is_single_user, true) || facts.is_still_restoring())
        return Objection{Condition::runnable,
                         "The database must first be online, writable and in multi-user mode."};
    auto const* route = resulting_route(proposal.change());
    if (is_managed(proposal.server()) && (route == nullptr || !suits_managed_instance(proposal, *route)))
        return Objection{Condition::runnable,
                         "Azure SQL Managed Instance exchanges messages only with other managed instances."};
    return std::nullopt;
}

// A readable secondary has the name, routes and services of its primary. Only sys.databases tells them apart.
std::optional<Objection> may_be_standby(Proposal const& proposal) {
    auto const& estate = proposal.at.estate;
    auto const& name = proposal.site.database;
    if (!proposal.changes_route() || !lacks_database_row(proposal.server(), name)) return std::nullopt;
    for (ServerId id = 0; id < estate.size(); ++id)
        if (id != proposal.site.server &&
            is_known_to_be(estate.server(id).facts(name).role, ReplicaRole::primary))
            return Objection{
                Condition::runnable,
                fmt::format("This may be a secondary replica of {} (sys.databases was not given).",
                            site_name(estate, {id, name}))};
    return std::nullopt;
}

std::optional<Objection> depends_on_unknown_table(Proposal const& proposal) {
    auto const& server = proposal.server();
    auto const& database = proposal.site.database;
    auto const& cause = proposal.cause;
    Site const table{proposal.at.estate.index().servers.at(cause.server), cause.database};
    auto const& owner = proposal.at.estate.server(table.server);
    if (table.database == unnamed_database) return objection_for(missing_use(owner));
    FactReader facts(proposal.at.estate);
    for (auto const& route : cause.routes)
        if (facts.read(table, Object::route, ascii::lower(route)) || facts.read(table, Object::route))
            return objection_for(facts.take().front());
    if (auto const gap = export_gap(owner, table.database)) return objection_for(*gap);
    if (proposal.changes_route() && lacks_exported_routes(server, *server.instance.database(database)))
        return objection_for(doubt_about(DoubtReason::routes_not_given, {database}));
    return std::nullopt;
}

Objection missing_view(std::string_view database, std::string_view view) {
    return {Condition::verifiable,
            fmt::format("This may affect database {}, whose {} were not given.", database, view)};
}

// A fix affects the other databases of its server too: a start releases their messages, and a new route
// competes with their services. The export must therefore include both views. A single
// database that could not be read is only an assumption.
std::optional<Objection> depends_on_missing_view(Proposal const& proposal) {
    auto const& server = proposal.server();
    if (!proposal.changes_route()) {
        for (auto const& database : server.instance.databases())
            if (database.name != "msdb" && !server.facts(database.name).is_unreadable &&
                !user_services(database).empty() && lacks_exported_routes(server, database))
                return missing_view(database.name, "routes");
    } else if (!proposal.at.walk.is_return() && !resulting_route(proposal.change())->address.is_local()) {
        for (auto const& site :
             values_of(proposal.at.estate.index().unlisted_databases, proposal.site.server))
            if (!server.facts(site.database).is_unreadable) return missing_view(site.database, "services");
    }
    return std::nullopt;
}

std::optional<Objection> depends_on_unknown_sender(Proposal const& proposal) {
    auto const& at = proposal.at;
    if (!at.walk.is_return() || !proposal.changes_route()) return std::nullopt;
    if (at.trip.is_sender_unknown)
        return Objection{
            Condition::verifiable,
            fmt::format("The sending service was not given; this assumes '{}'.", at.service().text())};
    if (likely_sender(at.estate, at.conversation))
        return Objection{Condition::verifiable, "This is wrong if the dialog misspells its sending service."};
    return std::nullopt;
}

bool uses_unusual_port(Estate const& estate) {
    for (ServerId id = 0; id < estate.size(); ++id)
        if (estate.server(id).port().value_or(usual_broker_port) != usual_broker_port) return true;
    return false;
}

// Routes that agree supply an unknown port. Without routes, the usual port is a fair assumption, unless the
// instance shares its computer or the estate uses others.
bool guesses_port(Estate const& estate, HostMatch const& match, bool is_only_match) {
    auto const& server = estate.server(match.server);
    if (server.port() || match.is_port_given) return false;
    auto const& routed = values_of(estate.index().routed_ports, match.server);
    if (!routed.empty()) return routed.size() > 1 || !(is_only_match || match.is_alias);
    auto const& ports = estate.index().ports;
    return is_named_instance(server) || (!ports.empty() && !ports.contains(usual_broker_port)) ||
           uses_unusual_port(estate);
}

// An ALTER ROUTE that changes an address is always the DBA's decision, so only a new route needs this check.
std::optional<Objection> guesses_address(Proposal const& proposal) {
    auto const* create = std::get_if<sql::CreateRoute>(&proposal.change());
    if (create == nullptr || proposal.cause.fix->keeps_addresses) return std::nullopt;
    for (auto const& address : network_addresses_of(create->route))
        if (auto objection = check_address(proposal.at.estate, proposal.site.server, address))
            return objection;
    return std::nullopt;
}

std::optional<Objection> may_reach_other_server(Proposal const& proposal) {
    auto const& estate = proposal.at.estate;
    auto const other = estate.index().confusable.find(proposal.site.server);
    if (other == estate.index().confusable.end()) return std::nullopt;
    return Objection{Condition::verifiable,
                     fmt::format("The script would connect to {}, which could also be {}. Give each server "
                                 "its qualified name with --instance.",
                                 proposal.server().connection_name(), estate.server(other->second).name)};
}

std::optional<Objection> breaks_after_failover(Proposal const& proposal) {
    auto const* route = resulting_route(proposal.change());
    if (route == nullptr ||
        !any_of(proposal.at.estate.index().hosts.resolve(proposal.site.server, route->address),
                [](HostMatch const& match) { return match.is_alias && !match.has_port; }))
        return std::nullopt;
    return Objection{Condition::effective,
                     "The replicas listen on different ports, so this breaks again after a failover."};
}

// A stopped component, an expired route and a gap in a load-balanced set may all be deliberate.
std::optional<Objection> has_no_known_use(Proposal const& proposal) {
    auto const& at = proposal.at;
    bool const extends_set = std::holds_alternative<sql::CreateRoute>(proposal.change()) &&
                             !at.routes().named(at.service().text()).by_identifier().empty();
    if (!at.conversation.is_implied ||
        (proposal.changes_route() && proposal.cause.kind != Kind::route_expired && !extends_set))
        return std::nullopt;
    return Objection{Condition::verifiable, "No known message needs this.", "Is this link still in use?"};
}

// A start exposes a database to senders that were not given too, so the rule for duplicates applies even if
// no known link uses it.
std::optional<Objection> may_start_copy(Proposal const& proposal) {
    auto const& estate = proposal.at.estate;
    bool const starts_endpoint = std::holds_alternative<sql::StartEndpoint>(proposal.change());
    for (auto const& database : estate.routing(proposal.site.server).databases()) {
        bool const is_exposed =
            starts_endpoint ? database.broker == Broker::enabled && !user_services(database).empty()
                            : enables_broker(proposal.change()) && database.name == proposal.site.database;
        if (auto const* duplicate =
                is_exposed ? duplicate_of(estate, {proposal.site.server, database.name}) : nullptr)
            return Objection{Condition::unambiguous,
                             fmt::format("Database {} has the broker identifier of {}, so it may be a copy "
                                         "that was cut off on purpose.",
                                         database.name, site_name(estate, *duplicate))};
    }
    return std::nullopt;
}

bool names_one_partner_twice(Estate const& estate, ServerId from, Route const& route) {
    if (!route.mirror_address) return false;
    auto const first = estate.index().hosts.resolve(from, route.address);
    auto const second = estate.index().hosts.resolve(from, *route.mirror_address);
    return route.address == route.mirror_address ||
           (first.size() == 1 && second.size() == 1 && first.front().server == second.front().server &&
            first.front().has_port && second.front().has_port);
}

// The advice that replaces a statement that the server would reject. Empty if it would accept the statement.
std::string advice_instead_of(Estate const& estate, Site const& site, sql::Fix const& fix) {
    auto const& server = estate.server(site.server);
    if (is_master(site.database) && !is_known_to_be(server.facts(site.database).broker, Broker::enabled))
        return std::string(master_advice);
    if (auto const* route = resulting_route(fix.change)) {
        bool const is_complete = fix.grade != sql::Grade::needs_value;
        if (is_complete && (!refusals(definition_of(*route)).empty() ||
                            names_one_partner_twice(estate, site.server, *route)))
            return route->mirror_address
                       ? "Recreate the route with the target's broker identifier and the addresses of its "
                         "two mirroring partners, or without MIRROR_ADDRESS if the target is no longer "
                         "mirrored."
                       : "Create a valid route to the service.";
        if (is_complete && is_managed(server) && !route->address.is_local() &&
            host_and_port(route->address.text()).port != usual_broker_port)
            return "Azure SQL Managed Instance allows only routes to LOCAL or to port 4022 of another "
                   "managed instance.";
    }
    if (!enables_broker(fix.change)) return "";
    if (is_managed(server))
        return "Azure SQL Managed Instance does not let you enable or disable Service Broker.";
    if (server.facts(site.database).role)
        return "SQL Server cannot enable the broker of a replicated database. Remove the database from "
               "mirroring or from its availability group, enable the broker, and add the database again.";
    return "";
}

}  // namespace

std::optional<Objection> check_address(Estate const& estate, ServerId from, Address const& address) {
    auto const host = host_and_port(address.text()).host;
    auto const matches = estate.index().hosts.resolve(from, address);
    if (!any_of(matches, [](HostMatch const& match) { return match.is_declared; }))
        return Objection{Condition::verifiable, fmt::format("No given server is known to be {}.", host),
                         fmt::format("Does the server at {} expect these messages?", address.text())};
    if (auto const& names = estate.index().domains.names_of(host);
        names.size() > 1 && first_label(host) == host)
        return Objection{
            Condition::verifiable,
            fmt::format("The input has {}, and does not say which one is meant. Name it with --alias.",
                        fmt::join(names, " and "))};
    for (auto const& match : matches)
        if (guesses_port(estate, match, matches.size() == 1))
            return Objection{Condition::verifiable,
                             fmt::format("Neither an endpoint nor the routes determine the port of {}.",
                                         estate.server(match.server).name)};
    return std::nullopt;
}

std::optional<Objection> check_change(TripHop const& at, Diagnostic const& cause) {
    constexpr std::array checks = {cannot_run,
                                   may_be_standby,
                                   opens_port,
                                   depends_on_unknown_table,
                                   depends_on_missing_view,
                                   may_start_copy,
                                   depends_on_unknown_sender,
                                   breaks_after_failover,
                                   guesses_address,
                                   may_reach_other_server,
                                   has_no_known_use};
    Proposal const proposal{at, cause, {at.estate.index().servers.at(cause.fix_server), cause.database}};
    for (auto const check : checks)
        if (auto objection = check(proposal)) return objection;
    return std::nullopt;
}

std::string unread_databases_note(TripHop const& at) {
    std::set<ServerId> servers;
    for (auto const& hop : at.trip.outward().hops) servers.insert(hop.server);
    for (auto const& site : at.destinations().sites) servers.insert(site.server);
    std::vector<Site> unread;
    for (auto const server : servers)
        for (auto const& name : values_of(at.estate.index().replicas_and_unread_databases, server))
            if (Site site{server, name};
                at.estate.server(server).facts(name).is_unreadable && has_unknown_services(at.estate, site))
                unread.push_back(std::move(site));
    if (unread.empty()) return "";
    return fmt::format("This assumes that it does not concern {}{}, which could not be read.",
                       site_name(at.estate, unread.front()),
                       unread.size() > 1 ? fmt::format(" or {} more", unread.size() - 1) : "");
}

void offer(Estate const& estate, Diagnostic& finding, sql::Fix fix) {
    Site const site{estate.index().servers.at(finding.server), finding.database};
    finding.fix_server = finding.server;
    if (auto advice = advice_instead_of(estate, site, fix); !advice.empty()) {
        finding.fix.reset();
        finding.advice = std::move(advice);
        return;
    }
    if (site.database == unnamed_database)
        ask_for_value(fix, "The input does not name this database. Name it with --database.");
    else if (estate.size() > 1 && estate.server(site.server).connection_name().empty())
        ask_for_value(
            fix, "The input does not name this server. SELECT @@SERVERNAME gives the name for --instance.");
    finding.fix = std::move(fix);
}

}  // namespace ssbroute::diagnosis

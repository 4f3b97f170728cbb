#include "diagnosis/walk/gaps.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/estate/standbys.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/walk/doubts.hpp"
#include "model/ascii.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr auto export_again = "Export the server again while that database is accessible.";

std::string how_to_supply(Server const& server, std::string_view objects, std::string_view view) {
    return server.has_only_scripts ? fmt::format("Add the script that creates {}.", objects)
                                   : fmt::format("Add an export of {}.", view);
}

Gap unlisted_gap(Estate const& estate, Site const& site, Addressee const& addressee) {
    auto const& server = estate.server(site.server);
    auto const& database = site.database;
    auto const subject =
        fmt::format("Service '{}' may be in database {}", addressee.service.text(), database);
    if (server.is_standby(database))
        return {subject + ", which is a standby on this server.", active_copy_sentence(estate, site)};
    if (server.facts(database).is_unreadable) return {subject + ", which could not be read.", export_again};
    return {subject + ", whose services were not given.", "Add an export of sys.services."};
}

// The databases of a server that may be the addressee, although their services are unknown.
std::vector<std::string> unlisted_candidates(Estate const& estate, Addressee const& addressee, ServerId id) {
    std::vector<std::string> names;
    for (auto const& site : values_of(estate.index().unlisted_databases, id))
        if (may_receive(estate, site, addressee)) names.push_back(site.database);
    return names;
}

// The addressee may be a database that is a standby, or could not be read. One that is not online receives
// nothing, whatever its services are.
std::optional<Gap> inaccessible_database(Estate const& estate, Addressee const& addressee, ServerId id) {
    auto const& server = estate.server(id);
    for (auto const& name : values_of(estate.index().replicas_and_unread_databases, id)) {
        auto const& facts = server.facts(name);
        auto const* database = server.instance.database(name);
        if (database == nullptr) continue;
        bool const may_be_meant = addressee.identifier && server.knows_identifier(name)
                                      ? addressee.identifier == database->service_broker_guid
                                      : facts.is_unreadable || has_service(*database, addressee.service);
        bool const may_be_running = facts.is_unreadable && !is_known_to_be(facts.is_offline, true);
        if (may_be_meant && (server.is_standby(name) || may_be_running))
            return unlisted_gap(estate, {id, name}, addressee);
    }
    return std::nullopt;
}

// A script that creates a service on its queue would normally create the routes too. A mere list of services
// would not.
bool is_undescribed(Server const& server, std::string const& database) {
    return has_only_assumed_routes(server, *server.instance.database(database)) &&
           !any_of(server.facts(database).services,
                   [](auto const& service) { return service.second.queue.has_value(); });
}

// A forwarder is expected to have no services.
bool lacks_service_list(Server const& server) {
    return server.assumed(Unknown::services) != nullptr &&
           server.instance.message_forwarding() == MessageForwarding::disabled &&
           !any_of(server.instance.databases(),
                   [](Database const& one) { return !user_services(one).empty(); });
}

// The sending database only looks disabled.
std::optional<Gap> sender_gap(Estate const& estate, Site const& sender) {
    auto const& server = estate.server(sender.server);
    if (server.is_standby(sender.database))
        return Gap{fmt::format("Database {} is a standby on this server, so it sends nothing here.",
                               sender.database),
                   active_copy_sentence(estate, sender)};
    if (server.facts(sender.database).is_unreadable)
        return Gap{fmt::format("Database {} could not be read.", sender.database), export_again};
    return std::nullopt;
}

// The export could not see the whole routing table.
std::optional<Gap> table_gap(Server const& server, std::string const& table) {
    if (is_known_to_be(server.background.facts.login_sees_everything, false))
        return Gap{"The login that made the export cannot see all routes and services.",
                   "Export the server again as a member of sysadmin."};
    if (server.facts(table).is_unreadable)
        return Gap{fmt::format("The routes of database {} could not be read.", table), export_again};
    return std::nullopt;
}

// Whether one of these databases is on a server that was kept apart from this one, but may be the same.
bool is_on_namesake(Estate const& estate, Server const& server, std::vector<Site> const& sites) {
    return any_of(sites, [&](Site const& site) {
        auto const& other = estate.server(site.server);
        return is_one_of(other.name, server.background.facts.namesakes) ||
               is_one_of(server.name, other.background.facts.namesakes);
    });
}

// A setting or a route that was not given may carry the message on.
std::optional<Gap> routing_gap(Server const& server, Walk const& walk, Hop const& hop) {
    auto const rule = hop.decision.last_rule;
    auto const& origin = walk.message.origin_database;
    if (rule == Rule::forward_1 && !server.knows_forwarding())
        return Gap{
            "The message has to be forwarded, and the endpoint's MESSAGE_FORWARDING setting was not given.",
            how_to_supply(server, "the endpoint", "sys.service_broker_endpoints")};
    if (rule == Rule::match_4)
        return Gap{
            fmt::format("Database {} has no route for '{}', so the message waits for the dynamic routing "
                        "service to supply one.",
                        hop.decision.lookup.table, walk.message.to_service_name.text()),
            "If it keeps waiting, check that service or create a static route.",
            Kind::waiting_for_dynamic_routing};
    if (walk.is_return() && !hop.previous && is_undescribed(server, *origin)) return routes_gap(*origin);
    return std::nullopt;
}

// The server may have the service, although the input does not show it there.
std::optional<Gap> service_gap(Estate const& estate, Walk const& walk, Hop const& hop,
                               Destinations const& destinations) {
    auto const& server = estate.server(hop.server);
    auto const addressee = walk.addressee(hop);
    if (hop.previous || hop.decision.looped || destinations.sites.empty())
        for (auto const& [site, service] : estate.index().assumed_services)
            if (site.server == hop.server && service == addressee.service && !walk.is_return())
                return Gap{
                    fmt::format(
                        "A dialog in database {} is from service '{}', but the input does not define it.",
                        site.database, service.text()),
                    procedure_note(server, service)
                        .value_or(how_to_supply(server, "the service", "sys.services"))};
    // A route chose this server, so its own databases come before a namesake elsewhere.
    if (hop.previous || hop.decision.looped) {
        auto const unlisted = unlisted_candidates(estate, addressee, hop.server);
        for (auto const& name : unlisted)
            if (!is_known_to_be(server.facts(name).is_offline, true))
                return unlisted_gap(estate, {hop.server, name}, addressee);
        if (!unlisted.empty()) return std::nullopt;
    }
    if (!destinations.sites.empty()) return std::nullopt;
    if (auto gap = inaccessible_database(estate, addressee, hop.server)) return gap;
    if (hop.previous && lacks_service_list(server))
        return Gap{"The services of this server were not given.",
                   procedure_note(server, addressee.service)
                       .value_or(how_to_supply(server, "the services", "sys.services"))};
    return std::nullopt;
}

bool depends_on(TableLookup const& lookup, Assumption const& assumption) {
    return ascii::equal_without_case(lookup.table, assumption.database) && lookup.is_unnamed;
}

bool may_have_expired(Server const& server, TableLookup const& lookup) {
    return lookup.route && !lookup.route->lifetime && server.facts(lookup.table).lacks_lifetimes;
}

bool depends_on(Server const& server, Decision const& decision, Assumption const& assumption) {
    if (assumption.unknown == Unknown::lifetimes)
        return may_have_expired(server, decision.lookup) ||
               (decision.looped && may_have_expired(server, *decision.looped));
    if (assumption.unknown == Unknown::statement) return false;  // Hop::doubt is more precise
    if (assumption.unknown == Unknown::services) return decision.misses_service;
    if (assumption.unknown == Unknown::port) return decision.looped.has_value();
    return assumption.database.empty() || depends_on(decision.lookup, assumption) ||
           (decision.looped && depends_on(*decision.looped, assumption));
}

}  // namespace

Database const* presumed_database(Estate const& estate, Walk const& walk, Hop const& hop) {
    auto const& identifier = hop.decision.unlocated;
    if (!identifier || !identifier->is_guid() ||
        estate.identifiers().state_of(*identifier) != IdentifierState::unclaimed)
        return nullptr;
    auto const& instance = walk.is_return() ? estate.routing(hop.server) : estate.targets(hop.server);
    for (auto const* database : instance.databases_with_service(walk.message.to_service_name))
        if (!estate.server(hop.server).knows_identifier(database->name) &&
            (!walk.intended || *walk.intended == Site{hop.server, database->name}))
            return database;
    return nullptr;
}

Gap identifier_gap(Server const& server, std::string const& database, BrokerIdentifier const& identifier) {
    return {
        fmt::format("The service_broker_guid of database {} was not given. Delivery works only if it is {}.",
                    database, identifier.text()),
        server.has_only_scripts
            ? "Check it after deployment: SELECT name, service_broker_guid FROM sys.databases;"
            : "Add an export of sys.databases."};
}

Gap routes_gap(std::string const& database) {
    return {fmt::format("The routes of database {} were not given.", database),
            "Add the script that creates the routes, or the rows of sys.routes."};
}

std::optional<Gap> namesake_gap(Server const& server) {
    auto const& namesakes = server.background.facts.namesakes;
    if (namesakes.empty()) return std::nullopt;
    return Gap{
        fmt::format("The files for {} may be meant for this server.", fmt::join(namesakes, " or ")),
        "If so, use one name for both in the original input. The warning about these names has the details."};
}

std::optional<Gap> gap_behind(Estate const& estate, Walk const& walk, Hop const& hop) {
    if (auto const rule = hop.decision.last_rule; rule == Rule::enabled_2 || rule == Rule::enabled_3)
        return rule == Rule::enabled_2 ? sender_gap(estate, {hop.server, *walk.message.origin_database})
                                       : std::nullopt;
    auto const& server = estate.server(hop.server);
    if (auto gap = table_gap(server, hop.decision.lookup.table)) return gap;
    auto const destinations = destinations_of(estate, walk.addressee(hop));
    if (any_of(destinations.sites, [&](Site const& site) { return site.server == hop.server; }))
        return std::nullopt;
    if (hop.decision.misses_service && is_on_namesake(estate, server, destinations.sites))
        return namesake_gap(server);
    if (auto gap = routing_gap(server, walk, hop)) return gap;
    return hop.decision.misses_service ? service_gap(estate, walk, hop, destinations) : std::nullopt;
}

std::optional<std::string> removal_note(Estate const& estate, Walk const& walk, Hop const& hop) {
    if (hop.ending != Ending::not_routed) return std::nullopt;
    auto const& server = estate.server(hop.server);
    auto const& service = walk.message.to_service_name.text();
    auto const note = [&](std::string const& event, Place const& place) {
        return fmt::format("{} at {}. {}", event, file_and_line(place), cleanup_advice(estate, place));
    };
    if (hop.decision.misses_service)
        for (auto const& [database, facts] : server.background.facts.databases)
            if (auto const found = facts.dropped_services.find(service);
                found != facts.dropped_services.end())
                return note(fmt::format("Service '{}' in {} is rejected or dropped", service, database),
                            found->second);
    auto const& routes = server.facts(hop.decision.lookup.table).dropped_routing;
    if (auto const found = routes.find(service); found != routes.end() && hop.decision.lookup.is_unnamed)
        return note(fmt::format("A route for '{}' is dropped", service), found->second);
    return hop.decision.misses_service ? procedure_note(server, walk.message.to_service_name) : std::nullopt;
}

std::optional<std::string> procedure_note(Server const& server, ServiceName const& service) {
    for (auto const& [database, facts] : server.background.facts.databases) {
        auto const found = facts.procedure_services.find(service.text());
        // A call would have put the service in doubt.
        if (found == facts.procedure_services.end() || facts.doubted_services.contains(service.text()) ||
            facts.services.contains(service.text()))
            continue;
        return fmt::format("The procedure at {} creates service '{}', but nothing in the input calls it.",
                           file_and_line(found->second), service.text());
    }
    return std::nullopt;
}

Assumed assumed_on(Server const& server, Assumption const& assumption) {
    return {id(assumption.unknown), server.name, assumption.database, assumption.sentence};
}

Assumed assumed_name(Server const& server, std::string_view host) {
    return {id(Unknown::host_name), server.name, "",
            fmt::format("{} is another name for {}", host, server.name)};
}

std::vector<Assumed> assumptions_of(Estate const& estate, Hop const& hop) {
    std::vector<Assumed> found;
    auto const& server = estate.server(hop.server);
    for (auto const& one : server.background.assumptions)
        if (depends_on(server, hop.decision, one)) found.push_back(assumed_on(server, one));
    if (hop.doubt && !hop.inherits_doubt)
        found.push_back(assumed_about(server, hop.decision.lookup.table, *hop.doubt));
    if (!hop.link || !hop.link->to) return found;

    auto const& next = estate.server(hop.link->to->server);
    auto const used = host_and_port(hop.link->address.text());
    if (!next.port() && used.port && hop.ending == Ending::passed_on)
        found.push_back(
            {id(Unknown::port), next.name, "",
             fmt::format("the Service Broker endpoint listens on port {} (its port was not given)",
                         *used.port)});
    if (hop.link->to->is_by_short_name) found.push_back(assumed_name(next, used.host));
    return found;
}

bool has_only_assumed_routes(Server const& server, Database const& database) {
    return database.routes.size() == 1 &&
           any_of(database.routes.unnamed().without_identifier(),
                  [](Route const& one) { return one.address.is_local() && !one.mirror_address; }) &&
           server.assumed(Unknown::routes, database.name) != nullptr;
}

}  // namespace ssbroute::diagnosis

#include "diagnosis/walk/gaps.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/estate/standbys.hpp"
#include "diagnosis/lookup.hpp"

namespace ssbroute::diagnosis {
namespace {

using MaybeDoubt = std::optional<Doubt>;

Doubt unlisted_gap(Estate const& estate, Site const& site, Addressee const& addressee) {
    auto const& server = estate.server(site.server);
    if (server.is_standby(site.database))
        return doubt_about(DoubtReason::service_may_be_standby,
                           {addressee.service.text(), site.database, active_copy_sentence(estate, site)});
    return doubt_about(server.facts(site.database).is_unreadable ? DoubtReason::service_may_be_unreadable
                                                                 : DoubtReason::service_may_be_unlisted,
                       {addressee.service.text(), site.database});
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
MaybeDoubt inaccessible_database(Estate const& estate, Addressee const& addressee, ServerId id) {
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
    return server.assumed(DoubtReason::services_assumed) != nullptr &&
           server.instance.message_forwarding() == MessageForwarding::disabled &&
           !any_of(server.instance.databases(),
                   [](Database const& one) { return !user_services(one).empty(); });
}

// The sending database only looks disabled.
MaybeDoubt sender_gap(Estate const& estate, Site const& sender) {
    auto const& server = estate.server(sender.server);
    if (server.is_standby(sender.database))
        return doubt_about(DoubtReason::sender_is_standby,
                           {sender.database, active_copy_sentence(estate, sender)});
    if (server.facts(sender.database).is_unreadable)
        return doubt_about(DoubtReason::database_unreadable, {sender.database});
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
MaybeDoubt routing_gap(Server const& server, Walk const& walk, Hop const& hop) {
    auto const rule = hop.decision.last_rule;
    auto const& origin = walk.message.origin_database;
    if (rule == Rule::forward_1 && !server.knows_forwarding())
        return doubt_about(DoubtReason::forwarding_not_given);
    if (rule == Rule::match_4)
        return doubt_about(DoubtReason::waiting_for_dynamic_routing,
                           {hop.decision.lookup.table, walk.message.to_service_name.text()});
    if (walk.is_return() && !hop.previous && is_undescribed(server, *origin))
        return doubt_about(DoubtReason::routes_not_given, {*origin});
    return std::nullopt;
}

// The server may have the service, although the input does not show it there.
MaybeDoubt service_gap(Estate const& estate, Walk const& walk, Hop const& hop,
                       Destinations const& destinations) {
    auto const& server = estate.server(hop.server);
    auto const addressee = walk.addressee(hop);
    if (hop.previous || hop.decision.looped || destinations.sites.empty())
        for (auto const& [site, service] : estate.index().assumed_services)
            if (site.server == hop.server && service == addressee.service && !walk.is_return())
                return service_gap_or(
                    estate, hop.server, service,
                    doubt_about(DoubtReason::service_only_sends, {site.database, service.text()}));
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
        return service_gap_or(estate, hop.server, addressee.service,
                              doubt_about(DoubtReason::services_not_given, {addressee.service.text()}));
    return std::nullopt;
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

MaybeDoubt namesake_gap(Server const& server) {
    auto const& namesakes = server.background.facts.namesakes;
    if (namesakes.empty()) return std::nullopt;
    return doubt_about(DoubtReason::files_may_be_for_server, {fmt::to_string(fmt::join(namesakes, " or "))});
}

MaybeDoubt export_gap(Server const& server, std::string const& database) {
    if (is_known_to_be(server.background.facts.login_sees_everything, false))
        return doubt_about(DoubtReason::login_restricted);
    if (server.facts(database).is_unreadable) return doubt_about(DoubtReason::routes_unreadable, {database});
    return std::nullopt;
}

Doubt service_gap_or(Estate const& estate, ServerId id, ServiceName const& service, Doubt otherwise) {
    auto const* procedure = uncalled_procedure(estate, id, service);
    return procedure != nullptr
               ? Doubt{procedure->place, service.text(), DoubtReason::service_only_in_procedure}
               : std::move(otherwise);
}

MaybeDoubt gap_behind(Estate const& estate, Walk const& walk, Hop const& hop) {
    if (auto const rule = hop.decision.last_rule; rule == Rule::enabled_2 || rule == Rule::enabled_3)
        return rule == Rule::enabled_2 ? sender_gap(estate, {hop.server, *walk.message.origin_database})
                                       : std::nullopt;
    auto const& server = estate.server(hop.server);
    if (auto gap = export_gap(server, hop.decision.lookup.table)) return gap;
    auto const destinations = destinations_of(estate, walk.addressee(hop));
    if (any_of(destinations.sites, [&](Site const& site) { return site.server == hop.server; }))
        return std::nullopt;
    if (hop.decision.misses_service && is_on_namesake(estate, server, destinations.sites))
        return namesake_gap(server);
    if (auto gap = routing_gap(server, walk, hop)) return gap;
    return hop.decision.misses_service ? service_gap(estate, walk, hop, destinations) : std::nullopt;
}

MaybeDoubt removal_behind(Estate const& estate, Walk const& walk, Hop const& hop) {
    auto const& server =
        estate.server(hop.ending == Ending::no_endpoint_there ? hop.link->to->server : hop.server);
    if ((hop.ending == Ending::no_endpoint_here || hop.ending == Ending::no_endpoint_there) &&
        server.endpoint().is_dropped && server.endpoint().exists)
        return Doubt{server.endpoint().exists->place, "", DoubtReason::endpoint_dropped};
    if (hop.ending != Ending::not_routed) return std::nullopt;
    auto const& service = walk.message.to_service_name;
    if (hop.decision.misses_service)
        for (auto const& database : values_of(estate.index().doubted_databases, hop.server))
            if (auto const* drop = server.facts(database).doubts.find(Object::service, service.text(),
                                                                      DoubtReason::service_dropped))
                return drop->in(server.name, database);
    auto const& lookup = hop.decision.lookup;
    auto const* found = lookup.is_unnamed
                            ? server.facts(lookup.table)
                                  .doubts.find(Object::routing, service.text(), DoubtReason::route_dropped)
                            : nullptr;
    if (found == nullptr && hop.decision.misses_service)
        found = uncalled_procedure(estate, hop.server, service);
    return found != nullptr ? MaybeDoubt(*found) : std::nullopt;
}

Doubt const* uncalled_procedure(Estate const& estate, ServerId id, ServiceName const& service) {
    for (auto const& database : values_of(estate.index().doubted_databases, id)) {
        auto const& facts = estate.server(id).facts(database);
        // A call would have put the service in doubt.
        if (auto const* found =
                facts.doubts.find(Object::service, service.text(), DoubtReason::procedure_not_called);
            found != nullptr && !facts.doubts.has(Object::service, service.text()) &&
            !facts.services.contains(service.text()))
            return found;
    }
    return nullptr;
}

bool has_only_assumed_routes(Server const& server, Database const& database) {
    return database.routes.size() == 1 &&
           any_of(database.routes.unnamed().without_identifier(),
                  [](Route const& one) { return one.address.is_local() && !one.mirror_address; }) &&
           server.assumed(DoubtReason::routes_assumed, database.name) != nullptr;
}

}  // namespace ssbroute::diagnosis

#include "diagnosis/walk/omitted_input.hpp"

#include <fmt/format.h>
#include <string_view>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/kinds.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/walk/gaps.hpp"

namespace ssbroute::diagnosis {

bool lacks_database_row(Server const& server, std::string_view database) {
    auto const& facts = server.facts(database);
    return !facts.broker && facts.broker.doubt() == nullptr && !server.knows_identifier(database) &&
           server.assumed(Unknown::routes, "msdb") == nullptr &&
           any_of(server.background.facts.databases,
                  [](auto const& one) { return !one.second.routes.empty(); });
}

// Only an export gives the identifier, and an export without routes says nothing about them.
bool lacks_exported_routes(Server const& server, Database const& database) {
    return server.knows_identifier(database.name) && has_only_assumed_routes(server, database);
}

Database const* possible_other_receiver(Estate const& estate, Walk const& walk, Hop const& hop) {
    bool const stays_in_origin =  // LOCATE-2
        !walk.is_incoming(hop) && !hop.decision.looped && hop.database == walk.message.origin_database;
    if (hop.ending != Ending::delivered || stays_in_origin) return nullptr;
    Addressee const addressee{walk.message.to_service_name, hop.decision.identifier};
    for (auto const& site : values_of(estate.index().unlisted_databases, hop.server))
        if (auto const& database = estate.database(site);
            database.broker == Broker::enabled && may_receive(estate, site, addressee))
            return &database;
    return nullptr;
}

Site const* possible_receiver(Estate const& estate, Walk const& walk, Hop const& hop) {
    if (!walk.is_incoming(hop) || !hop.decision.misses_service) return nullptr;
    Addressee const addressee{walk.message.to_service_name, hop.decision.identifier};
    for (auto const& site : values_of(estate.index().unlisted_databases, hop.server))
        if (may_receive(estate, site, addressee)) return &site;
    return nullptr;
}

bool may_reach_other_instance(Hop const& hop) {
    return hop.ending == Ending::wrong_port && hop.link->to &&
           host_and_port(hop.link->address.text()).port != database_engine_port;
}

std::vector<Assumed> assumptions_about_omitted_input(Estate const& estate, Walk const& walk, Hop const& hop) {
    std::vector<Assumed> found;
    auto const& server = estate.server(hop.server);
    auto const& table = hop.decision.lookup.table;
    if (!table.empty() && lacks_database_row(server, table))
        found.push_back({"databases-not-given", server.name, "",
                         "Service Broker is enabled in its databases, and none is a standby (sys.databases "
                         "was not given)"});
    if (auto const* services = server.assumed(Unknown::services);
        services != nullptr && possible_other_receiver(estate, walk, hop) != nullptr)
        found.push_back(assumed_on(server, *services));
    if (hop.ending == Ending::not_routed && !walk.is_incoming(hop) && !hop.decision.identifier &&
        estate.sites_with(walk.message.to_service_name).empty())
        for (auto const& site : values_of(estate.index().unlisted_databases, hop.server))
            if (is_known_to_be(server.facts(site.database).is_offline, true))
                found.push_back(
                    {id(Unknown::services), server.name, site.database,
                     fmt::format("'{}' is not the target (it is not online, so its services are unknown)",
                                 site.database)});
    if (auto const& sender = walk.intended;
        walk.is_return() && hop.is_blocked() &&
        !estate.server(sender->server).knows_identifier(sender->database) &&
        estate.identifiers().is_given(*walk.message.to_broker_instance))
        found.push_back({"databases-not-given", estate.server(sender->server).name, sender->database,
                         fmt::format("'{}' has broker identifier {} (a return route names it)",
                                     sender->database, walk.message.to_broker_instance->text())});
    if (may_reach_other_instance(hop))
        found.push_back(
            {id(Kind::server_not_given), estate.server(hop.link->to->server).name, "",
             fmt::format("no other instance listens at {} (none was given)", hop.link->address.text())});
    if (auto const& route = hop.decision.lookup.route;
        route && route->mirror_address && hop.link && hop.link->to)
        for (auto const& address : network_addresses_of(*route))
            if (estate.index().hosts.resolve(hop.server, address).empty() && hop.is_blocked())
                found.push_back(
                    {id(Kind::server_not_given), server.name, table,
                     fmt::format("the mirroring partner at {} is not the principal (it was not given)",
                                 address.text())});
    return found;
}

}  // namespace ssbroute::diagnosis

#include "diagnosis/walk/assumptions.hpp"

#include <string>
#include <string_view>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/walk/gaps.hpp"
#include "model/ascii.hpp"

namespace ssbroute::diagnosis {
namespace {

bool depends_on(Server const& server, TableLookup const& lookup, Doubt const& assumption) {
    if (assumption.reason == DoubtReason::lifetimes_assumed)
        return lookup.route && !lookup.route->lifetime && server.facts(lookup.table).lacks_lifetimes;
    return assumption.database.empty() ||
           (lookup.is_unnamed && ascii::equal_without_case(lookup.table, assumption.database));
}

bool depends_on(Server const& server, Decision const& decision, Doubt const& assumption) {
    if (assumption.is_about_statement()) return false;  // the hop has those that it depends on
    if (assumption.reason == DoubtReason::services_assumed) return decision.misses_service;
    if (assumption.reason == DoubtReason::port_assumed) return decision.looped.has_value();
    return depends_on(server, decision.lookup, assumption) ||
           (decision.looped && depends_on(server, *decision.looped, assumption));
}

}  // namespace

bool lacks_database_row(Server const& server, std::string_view database) {
    auto const& facts = server.facts(database);
    return !facts.broker && facts.broker.doubt() == nullptr && !server.knows_identifier(database) &&
           (server.assumed(DoubtReason::routes_assumed, database) == nullptr ||
            server.assumed(DoubtReason::routes_assumed, "msdb") == nullptr) &&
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

Doubt assumed_name(Server const& server, std::string const& host) {
    return doubt_about(DoubtReason::names_merged, {host, server.name}).in(server.name);
}

std::vector<Doubt> assumptions_of(Estate const& estate, Hop const& hop) {
    std::vector<Doubt> found;
    auto const& server = estate.server(hop.server);
    for (auto const& one : server.background.assumptions)
        if (depends_on(server, hop.decision, one)) found.push_back(one);
    if (auto const* doubt = hop.doubt(Effect::uncertain)) found.push_back(*doubt);
    if (!hop.link || !hop.link->to) return found;

    auto const& next = estate.server(hop.link->to->server);
    auto const used = host_and_port(hop.link->address.text());
    if (!next.port() && used.port && hop.ending == Ending::passed_on)
        found.push_back(
            doubt_about(DoubtReason::port_taken_from_route, {std::to_string(*used.port)}).in(next.name));
    if (hop.link->to->is_by_short_name) found.push_back(assumed_name(next, used.host));
    return found;
}

std::vector<Doubt> assumptions_about_omitted_input(Estate const& estate, Walk const& walk, Hop const& hop) {
    std::vector<Doubt> found;
    auto const add = [&](DoubtReason reason, Site const& site, std::string const& subject = "") {
        found.push_back(doubt_about(reason, {subject}).in(estate.server(site.server).name, site.database));
    };
    auto const& server = estate.server(hop.server);
    auto const& table = hop.decision.lookup.table;
    if (!table.empty() && lacks_database_row(server, table))
        add(DoubtReason::brokers_assumed, {hop.server, ""});
    if (auto const* services = server.assumed(DoubtReason::services_assumed);
        services != nullptr && possible_other_receiver(estate, walk, hop) != nullptr)
        found.push_back(*services);
    if (hop.ending == Ending::not_routed && !walk.is_incoming(hop) && !hop.decision.identifier &&
        estate.sites_with(walk.message.to_service_name).empty())
        for (auto const& name : values_of(estate.index().offline_databases, hop.server))
            if (Site const site{hop.server, name}; has_unknown_services(estate, site))
                add(DoubtReason::offline_database_ignored, site);
    if (auto const& sender = walk.intended;
        walk.is_return() && hop.is_blocked() &&
        !estate.server(sender->server).knows_identifier(sender->database) &&
        !walk.message.to_broker_instance->is_placeholder())
        add(DoubtReason::identifier_assumed, *sender, walk.message.to_broker_instance->text());
    if (may_reach_other_instance(hop))
        add(DoubtReason::other_instance_ignored, {hop.link->to->server, ""}, hop.link->address.text());
    if (auto const& route = hop.decision.lookup.route;
        route && route->mirror_address && hop.link && hop.link->to)
        for (auto const& address : network_addresses_of(*route))
            if (estate.index().hosts.resolve(hop.server, address).empty() && hop.is_blocked())
                add(DoubtReason::partner_ignored, {hop.server, table}, address.text());
    return found;
}

}  // namespace ssbroute::diagnosis

#include "diagnosis/checks/probes.hpp"

#include <map>
#include <set>
#include <utility>

#include "diagnosis/fixes/harm.hpp"
#include "diagnosis/fixes/link_rule.hpp"
#include "diagnosis/fixes/route_reach.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/walk/walk.hpp"

namespace ssbroute::diagnosis {
namespace {

// A catch-all route is tested with the empty name, which no service has.
Conversation implied_by(Estate const& estate, Site const& table, Route const& route) {
    Conversation implied{
        table.server,
        {table.database, SentBy::initiator, route.remote_service_name.value_or(ServiceName(""))}};
    if (!route.address.is_local()) implied.message.to_broker_instance = route.broker_instance;
    if (table.database == "msdb" &&
        estate.routing(table.server).message_forwarding() == MessageForwarding::enabled)
        implied.message.origin_database.reset();
    implied.is_implied = true;
    return implied;
}

std::vector<std::string> routes_to_given_servers(Walk const& walk) {
    std::set<std::string> routes;
    for (auto const& hop : walk.hops)
        if (!hop.previous && !hop.decision.looped && hop.link &&
            (hop.replica || (hop.link->to && hop.link->to->server != hop.server)))
            routes.insert(hop.decision.lookup.route->name);
    return {routes.begin(), routes.end()};
}

void add_probes(Estate const& estate, Site const& table, std::set<std::string> const& suspects,
                std::vector<Probe>& probes) {
    auto const is_testable = [&](Address const& address) {
        return estate.server(table.server).is_endpoint_down() ||
               !estate.index().hosts.resolve(table.server, address).empty();
    };
    std::set<std::string> seen;
    for (auto const* route : estate.database(table).routes.as_given()) {
        bool const is_suspect = suspects.contains(route->name) && route->remote_service_name;
        if (!is_suspect && !(estate.is_live(*route) && any_of(network_addresses_of(*route), is_testable)))
            continue;
        auto implied = implied_by(estate, table, *route);
        auto const service = implied.message.to_service_name.text();
        auto const& identifier = implied.message.to_broker_instance;
        if (!seen.insert(service + '\0' + (identifier ? identifier->canonical() : "")).second) continue;
        auto const walk = walk_from(estate, table.server, {implied.message});
        probes.push_back({implied, routes_to_given_servers(walk), walk.is_blocked(), Arrivals(walk).sites,
                          walk.hops.back().server});
        if (!is_suspect || estate.index().services.contains(service)) continue;
        // The route was probably meant for the service whose name looks the same.
        for (auto const name : estate.service_names().look_alikes(service)) {
            implied.message.to_service_name = ServiceName(std::string(name));
            if (!estate.sites_with(implied.message.to_service_name).empty()) probes.push_back({implied});
        }
    }
}

// The databases that a route for an unknown service was meant for. They are on the server that it leads to,
// and have a service that the sender cannot reach: one with a similar name, or else the server's only one.
std::vector<Site> meant_destinations(Estate const& estate, Probe const& probe,
                                     std::vector<std::string_view> const& services_there) {
    auto message = probe.conversation.message;
    auto names = estate.service_names().look_alikes(message.to_service_name.text());
    auto const& typos = estate.misspellings(message.to_service_name);
    names.insert(names.end(), typos.begin(), typos.end());
    if (services_there.size() == 1) names = services_there;
    std::vector<Site> sites;
    for (auto const name : names) {
        message.to_service_name = ServiceName(std::string(name));
        for (auto const& site : estate.sites_with(message.to_service_name))
            if (site.server == probe.last_server &&
                !Arrivals(walk_from(estate, probe.conversation.server, {message})).sites.contains(site))
                sites.push_back(site);
    }
    return sites;
}

}  // namespace

std::vector<Probe> probes_for(Estate const& estate, std::vector<Diagnostic> const& findings) {
    std::map<Site, std::set<std::string>> suspects;
    for (auto const& one : findings)
        if (entry(one.kind).cause)
            suspects[{estate.index().servers.at(one.server), one.database}].insert(one.routes.begin(),
                                                                                   one.routes.end());
    std::vector<Probe> probes;
    for (ServerId id = 0; id < estate.size(); ++id)
        for (auto const& database : estate.routing(id).databases()) {
            Site const table{id, database.name};
            add_probes(estate, table, values_of(suspects, table), probes);
        }
    return probes;
}

std::set<std::size_t> broken_both_ways(Estate const& estate, std::vector<Probe> const& probes) {
    std::vector<std::vector<std::string_view>> services(estate.size());
    for (ServerId id = 0; id < estate.size(); ++id)
        for (auto const& database : estate.routing(id).databases())
            if (database.name != "msdb")
                for (auto const* service : user_services(database))
                    services[id].emplace_back(service->text());
    std::map<std::pair<Site, Site>, std::vector<std::size_t>> broken;
    for (std::size_t index = 0; index < probes.size(); ++index) {
        auto const& message = probes[index].conversation.message;
        auto const from = origin_of(probes[index].conversation);
        if (!probes[index].is_blocked || probes[index].routes.empty() || !message.origin_database) continue;
        auto const& service = message.to_service_name;
        auto const routes = matched_by_name(estate, from, service, message.to_broker_instance);
        auto const destinations = destinations_of(estate, {service, message.to_broker_instance});
        if (destinations.sites.empty() && !service.text().empty())
            for (auto const& to :
                 meant_destinations(estate, probes[index], services[probes[index].last_server]))
                if (to != from) broken[{from, to}].push_back(index);
        for (auto const& to : destinations.sites)
            if (to != from &&
                (destinations.sites.size() == 1 || any_of(routes, [&](Route const& route) {
                     return reach_of(estate, {from, to, service}, route).reach >= Reach::near_miss;
                 })))
                broken[{from, to}].push_back(index);
    }
    std::set<std::size_t> found;
    for (auto const& [ends, indexes] : broken)
        if (broken.contains({ends.second, ends.first})) found.insert(indexes.begin(), indexes.end());
    return found;
}

}  // namespace ssbroute::diagnosis

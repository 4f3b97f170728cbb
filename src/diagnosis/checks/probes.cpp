#include "diagnosis/checks/probes.hpp"

#include <map>
#include <set>
#include <utility>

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

std::vector<std::string> routes_to_given_servers(Estate const& estate, Conversation const& conversation) {
    std::set<std::string> routes;
    for (auto const& hop : walk_from(estate, conversation.server, {conversation.message}).hops)
        if (!hop.previous && !hop.decision.looped && hop.link && hop.link->to &&
            hop.link->to->server != hop.server)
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
        probes.push_back({implied, routes_to_given_servers(estate, implied)});
        if (!is_suspect || estate.index().services.contains(service)) continue;
        // The route was probably meant for the service whose name looks the same.
        for (auto const name : estate.service_names().look_alikes(service)) {
            implied.message.to_service_name = ServiceName(std::string(name));
            if (!estate.sites_with(implied.message.to_service_name).empty()) probes.push_back({implied});
        }
    }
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

}  // namespace ssbroute::diagnosis

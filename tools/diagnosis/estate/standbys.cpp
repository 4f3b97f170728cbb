#include "diagnosis/estate/standbys.hpp"

#include <fmt/format.h>
#include <map>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/lookup.hpp"

namespace ssbroute::diagnosis {
namespace {

bool is_unrecovered(DatabaseFacts const& facts) {
    return is_known_to_be(facts.is_read_only, true) || facts.is_still_restoring();
}

}  // namespace

void mark_standby_copies(std::vector<Server>& servers) {
    std::map<BrokerIdentifier, std::vector<Server const*>> recovered;
    for (auto const& server : servers)
        for (auto const& one : server.instance.databases())
            if (one.service_broker_guid && !is_unrecovered(server.facts(one.name)) &&
                !server.is_standby(one.name))
                recovered[*one.service_broker_guid].push_back(&server);
    for (auto& server : servers)
        for (auto const& one : server.instance.databases()) {
            auto const& facts = server.facts(one.name);
            if (one.service_broker_guid && !facts.role && is_unrecovered(facts) &&
                any_of(values_of(recovered, *one.service_broker_guid),
                       [&](Server const* other) { return other != &server; }))
                server.standby_copies.insert(one.name);
        }
}

Site const* active_copy_of(Estate const& estate, Site const& standby) {
    bool const is_replica = estate.server(standby.server).facts(standby.database).role.has_value();
    Site const* active = nullptr;
    for (auto const& site : estate.sites_with(*estate.database(standby).service_broker_guid)) {
        auto const& server = estate.server(site.server);
        if (server.is_standby(site.database) || (is_replica && !server.facts(site.database).role)) continue;
        if (active == nullptr || estate.database(site).broker == Broker::enabled) active = &site;
    }
    return active;
}

std::vector<Site> standbys_for(Estate const& estate, ServerId server, Addressee const& addressee) {
    std::vector<Site> found;
    for (auto const& database : estate.routing(server).databases()) {
        if (!estate.server(server).is_standby(database.name)) continue;
        Site const site{server, database.name};
        auto const* active = active_copy_of(estate, site);
        if (may_receive(estate, active != nullptr ? *active : site, addressee)) found.push_back(site);
    }
    return found;
}

bool lacks_primary(Estate const& estate, Site const& standby) {
    return is_known_to_be(estate.server(standby.server).facts(standby.database).role,
                          ReplicaRole::resolving) &&
           active_copy_of(estate, standby) == nullptr;
}

std::string_view standby_role(Estate const& estate, Site const& standby) {
    auto const& facts = estate.server(standby.server).facts(standby.database);
    if (!facts.role) return facts.is_restoring ? "a restoring standby" : "a read-only standby";
    if (facts.role->value == ReplicaRole::resolving) return "a RESOLVING replica";
    return facts.role->value == ReplicaRole::mirror ? "the mirror" : "a secondary replica";
}

std::string active_copy_sentence(Estate const& estate, Site const& standby) {
    if (lacks_primary(estate, standby))
        return "It is RESOLVING, and no given replica is the primary. Check the cluster's quorum.";
    auto const* active = active_copy_of(estate, standby);
    if (active == nullptr) return "Add an export of the server that has the primary or principal role.";
    auto const& role = estate.server(active->server).facts(active->database).role;
    std::string_view title = "recovered copy";
    if (role) title = role->value == ReplicaRole::principal ? "principal" : "primary";
    return fmt::format("The {} is {}.", title, site_name(estate, *active));
}

}  // namespace ssbroute::diagnosis

#include "diagnosis/estate/copies.hpp"

#include "diagnosis/lookup.hpp"
#include "diagnosis/model/built_in_services.hpp"

namespace ssbroute::diagnosis {
namespace {

std::vector<Site> const& sites_with_identifier_of(Estate const& estate, Site const& site) {
    return estate.sites_with(*estate.database(site).service_broker_guid);
}

bool may_have_unlisted_services(Estate const& estate, Site const& site) {
    return !estate.server(site.server).facts(site.database).has_service_list &&
           has_unknown_services(estate, site);
}

}  // namespace

bool is_same_database(Estate const& estate, Site const& original, Site const& candidate) {
    if (original == candidate) return true;
    auto const& server = estate.server(candidate.server);
    // A restore disables the broker, so an enabled read-only database may be the original itself.
    bool const is_replica = server.standby_copies.contains(candidate.database)
                                ? !is_known_to_be(server.facts(candidate.database).broker, Broker::enabled)
                                : server.is_standby(candidate.database) &&
                                      estate.server(original.server).facts(original.database).role;
    return is_replica &&
           estate.database(original).service_broker_guid == estate.database(candidate).service_broker_guid;
}

bool is_dormant_copy(Estate const& estate, Site const& site) {
    return estate.database(site).broker == Broker::disabled &&
           any_of(sites_with_identifier_of(estate, site), [&](Site const& other) {
               return other.server == site.server && estate.database(other).broker == Broker::enabled;
           });
}

Site const* duplicate_of(Estate const& estate, Site const& site) {
    // Servers that were installed from one image share the identifier of msdb.
    if (site.database == "msdb") return nullptr;
    Site const* duplicate = nullptr;
    for (auto const& other : sites_with_identifier_of(estate, site)) {
        if (is_same_database(estate, site, other) || is_dormant_copy(estate, other)) continue;
        if (duplicate == nullptr || estate.database(other).broker == Broker::enabled) duplicate = &other;
    }
    return duplicate;
}

bool has_unknown_services(Estate const& estate, Site const& site) {
    auto const& server = estate.server(site.server);
    if (site.database == "msdb") return false;
    if (server.is_standby(site.database) &&
        any_of(sites_with_identifier_of(estate, site), [&](Site const& primary) {
            return !estate.server(primary.server).is_standby(primary.database) &&
                   is_same_database(estate, primary, site);
        }))
        return false;
    // Only an export gives the identifier. A script that creates no service in a database describes it fully.
    return server.facts(site.database).is_unreadable ||
           (server.facts(site.database).services.empty() && server.knows_identifier(site.database) &&
            server.assumed(DoubtReason::services_assumed) != nullptr);
}

bool has_other_identifier(Estate const& estate, Site const& site, Addressee const& addressee) {
    return addressee.identifier && estate.server(site.server).knows_identifier(site.database) &&
           addressee.identifier != estate.database(site).service_broker_guid;
}

bool may_receive(Estate const& estate, Site const& site, Addressee const& addressee) {
    if (addressee.site) return site == *addressee.site;
    auto const* database = estate.routing(site.server).database(site.database);
    if (database == nullptr || has_other_identifier(estate, site, addressee)) return false;
    return has_service(*database, addressee.service) || has_unknown_services(estate, site);
}

bool has_wrong_identifier(Estate const& estate, Addressee const& addressee) {
    if (!addressee.identifier || is_built_in(addressee.service)) return false;
    auto const& owners = estate.sites_with(*addressee.identifier);
    return !owners.empty() && !any_of(owners, [&](Site const& owner) {
        return has_service(estate.database(owner), addressee.service) ||
               estate.server(owner.server).is_service_in_doubt(owner.database, addressee.service) ||
               may_have_unlisted_services(estate, owner);
    });
}

bool may_any_database_have(Estate const& estate, ServiceName const& service) {
    auto const& index = estate.index();
    if (!estate.sites_with(service).empty()) return true;
    for (auto const& [server, databases] : index.doubted_databases)
        for (auto const& database : databases)
            if (estate.server(server).is_service_in_doubt(database, service)) return true;
    for (auto const& [server, sites] : index.unlisted_databases)
        for (auto const& site : sites)
            if (may_have_unlisted_services(estate, site)) return true;
    return any_of(index.assumed_services, [&](auto const& one) { return one.second == service; });
}

std::string site_name(Estate const& estate, Site const& site) {
    auto text = "database " + site.database;
    if (estate.size() > 1) text += " on " + estate.server(site.server).name;
    return text;
}

}  // namespace ssbroute::diagnosis

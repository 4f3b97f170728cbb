#include "diagnosis/fixes/proposals.hpp"

#include <fmt/format.h>
#include <string>
#include <utility>

#include "diagnosis/estate/host_and_port.hpp"
#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/fixes/topology.hpp"
#include "diagnosis/lookup.hpp"
#include "model/ascii.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr auto port_query = "SELECT port FROM sys.tcp_endpoints WHERE type_desc = 'SERVICE_BROKER';";

// To_OrderParts, or To_shop_Orders_1a2b3c4d with an identifier.
std::string new_route_name(TripHop const& at, std::optional<BrokerIdentifier> const& identifier) {
    constexpr std::size_t longest_stem = 100;
    constexpr std::size_t identifier_digits = 8;
    std::string stem;
    for (char const c : at.service().text()) {
        if ((c >= '0' && c <= '9') || (ascii::lower(c) >= 'a' && ascii::lower(c) <= 'z'))
            stem += c;
        else if (!stem.empty() && !stem.ends_with('_'))
            stem += '_';
    }
    if (stem.size() > longest_stem) stem.erase(0, stem.size() - longest_stem);
    if (identifier && identifier->is_guid())
        stem += '_' + identifier->canonical().substr(0, identifier_digits);
    auto name = "To_" + stem;
    for (int number = 2; at.estate.has_route_named(at.table(), name); ++number)
        name = fmt::format("To_{}_{}", stem, number);
    return name;
}

// The address that leads toward the destination. Caveats go to the fix.
Address choose_address(TripHop const& at, Destinations const& destinations, sql::Fix& fix) {
    auto const& sites = destinations.sites;
    if (any_of(sites, [&](Site const& site) { return site.server == at.hop.server; }))
        return Address("LOCAL");
    auto const next = sites.empty() ? NextAddress() : next_address(at, sites.front());
    if (!next.address) {
        ask_for_value(
            fix,
            fmt::format("Fill in the host that runs the service. This query, run there, gives the port: {}",
                        port_query));
        return Address("TCP://<host>:<port>");
    }
    add_note(fix, next.note);
    if (!next.doubt.empty()) leave_to_user(fix, next.doubt);
    if (any_of(sites, [&](Site const& site) {
            return site.server != sites.front().server && next_address(at, site).address != next.address;
        }))
        leave_to_user(fix, fmt::format("Several servers have the service. This sends the messages to {}.",
                                       at.estate.server(sites.front().server).name));
    else if (destinations.is_guess)
        leave_to_user(
            fix, fmt::format("Database {} has the service, but is not known to have the broker identifier.",
                             sites.front().database));
    return *next.address;
}

bool is_on_the_way(TripHop const& at, ServerId server, Destinations const& destinations) {
    return destinations.sites.empty() || (server != at.hop.server && acts_as_forwarder(at, server)) ||
           any_of(destinations.sites, [&](Site const& site) { return site.server == server; });
}

// Whether the input shows that the route's addresses do not lead to the destination.
bool leads_astray(TripHop const& at, Route const& route, Addressee const& addressee,
                  Destinations const& destinations) {
    if (!route.address.is_network()) return true;
    return any_of(links_to(at.estate, at.hop.server, network_addresses_of(route), addressee),
                  [&](Link const& link) {
                      if (!link.to) return false;
                      return !destinations.sites.empty() &&
                             (!link.to->has_port || !is_on_the_way(at, link.to->server, destinations));
                  });
}

// Whether a route without an identifier could also catch messages for a database that is somewhere else.
bool has_namesake_elsewhere(TripHop const& at, Site const& site) {
    auto const& hosts = at.estate.index().hosts;
    auto const listener = hosts.shared_alias(site.server);
    return any_of(at.estate.sites_with(at.service()), [&](Site const& other) {
        return other.server != site.server &&
               (listener.empty() || hosts.shared_alias(other.server) != listener);
    });
}

// A route with an identifier affects the fewest other conversations.
void choose_identifier(TripHop const& at, Route& route, sql::Fix& fix) {
    auto const existing = at.routes().named(at.service().text());
    auto& identifier = route.broker_instance;
    if (route.address.is_local() && existing.empty()) identifier.reset();
    if (identifier && is_stand_in(*identifier)) {
        auto const& sites = at.estate.sites_with(*identifier);
        identifier.reset();
        if (sites.empty() || route.address.is_local() || !has_namesake_elsewhere(at, sites.front())) return;
        identifier.emplace("<service_broker_guid>");
        ask_for_value(fix, fmt::format("Fill in the broker identifier of database {} on {}: SELECT name, "
                                       "service_broker_guid FROM sys.databases;",
                                       sites.front().database, at.estate.server(sites.front().server).name));
    }
    if (identifier && !at.walk.answers && existing.without_identifier().empty() && !existing.empty() &&
        existing.with_identifier(*identifier).empty())
        add_note(fix, "Dialogs to this service that name no broker identifier can then use this route too.");
}

// Changes the address that the hop uses, which can be the mirror address.
sql::Change change_address(TripHop const& at, Address address) {
    auto const& before = *at.lookup.route;
    if (before.address.is_transport())
        return sql::CreateRoute{
            at.table().database,
            {new_route_name(at, std::nullopt), at.service(), {}, {}, std::move(address), {}}};
    auto after = before;
    bool const uses_mirror = at.hop.link && at.hop.link->address == before.mirror_address;
    (uses_mirror ? *after.mirror_address : after.address) = std::move(address);
    return sql::AlterRoute{at.table().database, before, std::move(after)};
}

// A route that names the database's identifier but leads to no given server suggests that this is a copy.
Route const* route_to_possible_original(Estate const& estate, Site const& site) {
    auto const& database = estate.database(site);
    for (auto const* service : user_services(database))
        for (auto const& table : values_of(estate.index().tables, service->text())) {
            auto const is_given = [&](Address const& address) {
                return !estate.index().hosts.resolve(table.server, address).empty();
            };
            auto const routes = estate.database(table).routes.named(service->text());
            for (auto const& route : routes.with_identifier(*database.service_broker_guid).all())
                if (route.address.is_network() && !any_of(network_addresses_of(route), is_given))
                    return &route;
        }
    return nullptr;
}

}  // namespace

sql::Fix add_route(TripHop const& at, Route const* model) {
    sql::Fix fix{sql::EnableBroker{}, sql::Grade::verified};
    auto addressee = at.walk.addressee(at.hop);
    if (!at.identifier() && model != nullptr) addressee.identifier = model->broker_instance;
    auto const destinations = destinations_of(at.estate, addressee);
    bool const copies = model != nullptr && !leads_astray(at, *model, addressee, destinations);
    Route route{"",
                at.service(),
                at.identifier(),
                {},
                copies ? model->address : choose_address(at, destinations, fix),
                {}};
    if (copies) {
        route.broker_instance = addressee.identifier;
        route.mirror_address = model->mirror_address;
    }
    choose_identifier(at, route, fix);
    route.name = new_route_name(at, route.broker_instance);
    fix.change = sql::CreateRoute{at.table().database, std::move(route)};
    return fix;
}

sql::Fix redirect(TripHop const& at) {
    auto const& route = *at.lookup.route;
    bool const serves_others = !route.remote_service_name || (at.identifier() && !route.broker_instance &&
                                                              at.estate.sites_with(at.service()).size() > 1);
    if (serves_others) return add_route(at);
    sql::Fix fix{sql::EnableBroker{}, sql::Grade::verified};
    fix.change = change_address(at, choose_address(at, at.destinations(), fix));
    if (route.mirror_address)
        add_note(fix, "Check that the route's two addresses are then those of the mirroring partners.");
    return fix;
}

sql::Fix correct_address(TripHop const& at) {
    auto const& link = *at.hop.link;
    auto written = host_and_port(link.address.text());
    if (auto const word = ascii::lower(written.host); !link.to && !written.port)
        for (std::string const special : {"LOCAL", "TRANSPORT"})
            if (word == ascii::lower(special) || differ_by_typing(word, ascii::lower(special)))
                return {change_address(at, Address(special)), sql::Grade::verified};

    auto const destinations = at.destinations();
    if (written.host.empty() || (link.to && !is_on_the_way(at, link.to->server, destinations)))
        return redirect(at);
    if (link.to && !link.to->has_port) written.port = at.estate.server(link.to->server).port();
    if (!written.port || (!link.to && written.port == database_engine_port))
        return {change_address(at, Address(fmt::format("TCP://{}:<port>", written.host))),
                sql::Grade::needs_value,
                fmt::format("Fill in the port, often {}. Run this on {}: {}", usual_broker_port, written.host,
                            port_query)};

    sql::Fix fix{change_address(at, tcp_address(written.host, *written.port)), sql::Grade::verified};
    bool const replicas_differ =
        any_of(at.estate.index().hosts.resolve(at.hop.server, tcp_address(written.host, *written.port)),
               [](HostMatch const& match) { return !match.has_port; });
    bool const may_be_other_instance = at.hop.ending == Ending::wrong_port &&
                                       host_and_port(link.address.text()).port != database_engine_port &&
                                       (destinations.is_guess || destinations.sites.empty() ||
                                        (link.to && link.to->server == at.hop.server));
    if (replicas_differ)
        leave_to_user(fix, "The replicas listen on different ports, so this breaks again after a failover.");
    else if (may_be_other_instance)
        leave_to_user(fix,
                      "The route is correct as it is if another instance on that computer uses its port.");
    return fix;
}

Site const* twin_of(Estate const& estate, Site const& site) {
    for (auto const& other : estate.sites_with(*estate.database(site).service_broker_guid))
        if (other != site && !estate.server(other.server).is_standby(other.database)) return &other;
    return nullptr;
}

sql::Fix enable_broker(Estate const& estate, Site const& site) {
    // Servers that were installed from one image share the identifier of msdb.
    if (site.database == "msdb")
        return {sql::EnableBroker{site.database}, sql::Grade::verified,
                "Stop SQL Server Agent first: the statement waits for exclusive access to msdb."};
    auto const* twin = twin_of(estate, site);
    if (twin != nullptr && estate.database(*twin).broker == Broker::enabled)
        return {sql::NewBroker{site.database}, sql::Grade::your_decision,
                "Warning: this discards all conversations and waiting messages of the database, and lets it "
                "receive "
                "messages meant for the original. Routes to it need its new identifier."};
    sql::Fix fix{
        sql::EnableBroker{site.database}, sql::Grade::verified,
        "The statement waits for exclusive access to the database. Do not run it on a restored copy whose "
        "original is still in use: the copy would send its old messages."};
    if (estate.server(site.server).facts(site.database).is_unreadable)
        leave_to_user(fix, "The database could not be read; it may be offline or a standby.");
    if (auto const* route = route_to_possible_original(estate, site))
        leave_to_user(fix, fmt::format("Route {} sends messages for this broker identifier to {}, which was "
                                       "not given and may have the original.",
                                       route->name, route->address.text()));
    if (twin != nullptr) leave_to_user(fix, "Enable only one of the databases that share this identifier.");
    if (estate.server(site.server).facts(site.database).role)
        leave_to_user(fix,
                      "The database must first be removed from mirroring or from its availability group.");
    return fix;
}

}  // namespace ssbroute::diagnosis

#include "diagnosis/fixes/proposals.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/estate/standbys.hpp"
#include "diagnosis/fixes/apply.hpp"
#include "diagnosis/fixes/dba_decisions.hpp"
#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/fixes/link_rule.hpp"
#include "diagnosis/fixes/route_reach.hpp"
#include "diagnosis/fixes/topology.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "model/ascii.hpp"
#include "routing/route_definition.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr auto port_query = "SELECT port FROM sys.tcp_endpoints WHERE type_desc = 'SERVICE_BROKER';";

// To_OrderParts, or To_shop_Orders_1a2b3c4d with an identifier.
std::string new_route_name(TripHop const& at, std::optional<BrokerIdentifier> const& identifier,
                           std::string_view prefix = "To") {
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
    auto name = fmt::format("{}_{}", prefix, stem);
    for (int number = 2; at.estate.has_route_named(at.table(), name); ++number)
        name = fmt::format("{}_{}_{}", prefix, stem, number);
    return name;
}

// The addresses that lead toward the destination, or a placeholder. Adds any caveat to the fix's note.
NextAddress choose_address(TripHop const& at, std::optional<Site> const& destination, sql::Fix& fix,
                           bool may_add_mirror = false) {
    auto next = destination ? next_address(at, *destination, may_add_mirror) : NextAddress();
    for (auto const& note : next.notes) add_note(fix, note);
    if (next.address) return next;
    ask_for_value(
        fix, fmt::format("Fill in the host that runs the service. This query, run there, gives the port: {}",
                         port_query));
    return {Address("TCP://<host>:<port>")};
}

bool is_on_path(TripHop const& at, ServerId server, Destinations const& destinations) {
    return destinations.sites.empty() || (server != at.hop.server && acts_as_forwarder(at, server)) ||
           any_of(destinations.sites, [&](Site const& site) { return site.server == server; });
}

// Whether the input shows that the route's addresses do not lead to the destination.
bool misses_destination(TripHop const& at, Route const& route, Addressee const& addressee,
                        Destinations const& destinations) {
    if (!route.address.is_network()) return true;
    return any_of(links_to(at.estate, at.hop.server, network_addresses_of(route), addressee),
                  [&](Link const& link) {
                      if (!link.to) return false;
                      return !destinations.sites.empty() &&
                             (!link.to->has_port || !is_on_path(at, link.to->server, destinations));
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

// A standby and its active copy count as one database.
bool has_service_in_several_databases(TripHop const& at) {
    int count = 0;
    return any_of(at.estate.sites_with(at.service()), [&](Site const& site) {
        bool const is_copy = at.estate.server(site.server).is_standby(site.database) &&
                             active_copy_of(at.estate, site) != nullptr;
        return !is_copy && ++count > 1;
    });
}

// Whether the identified database lies ahead of the message, and the service has yet to be created anywhere.
bool awaits_service(TripHop const& at, BrokerIdentifier const& identifier) {
    for (auto const* hop = &at.hop; hop != nullptr; hop = at.walk.before(*hop))
        for (auto const& owner : at.estate.sites_with(identifier))
            if (owner.server == hop->server) return false;
    return !may_any_database_have(at.estate, at.service());
}

// A route with an identifier affects the fewest other conversations.
void choose_identifier(TripHop const& at, Route& route, sql::Fix& fix) {
    auto const existing = at.routes().named(at.service().text());
    auto& identifier = route.broker_instance;
    if (route.address.is_local() && existing.empty()) identifier.reset();
    if (identifier && identifier->is_placeholder()) {
        auto const& sites = at.estate.sites_with(*identifier);
        identifier.reset();
        if (sites.empty() || route.address.is_local() || !has_namesake_elsewhere(at, sites.front())) return;
        identifier.emplace("<service_broker_guid>");
        ask_for_value(fix, fmt::format("Fill in the broker identifier of database {} on {}: SELECT name, "
                                       "service_broker_guid FROM sys.databases;",
                                       sites.front().database, at.estate.server(sites.front().server).name));
    }
    if (identifier && !at.walk.is_return() && existing.without_identifier().empty() && !existing.empty() &&
        existing.with_identifier(*identifier).empty())
        add_note(fix, "Dialogs to this service that name no broker identifier can then use this route too.");
}

bool is_address_of(TripHop const& at, Address const& address, Address const& other) {
    auto const& hosts = at.estate.index().hosts;
    return any_of(hosts.resolve(at.hop.server, address), [&](HostMatch const& one) {
        return any_of(hosts.resolve(at.hop.server, other),
                      [&](HostMatch const& two) { return two.has_port && one.server == two.server; });
    });
}

Address with_port_placeholder(std::string_view host) { return Address(fmt::format("TCP://{}:<port>", host)); }

void ask_for_port(sql::Fix& fix, std::string_view host) {
    ask_for_value(fix, fmt::format("Fill in the port, often {}. Run this on {}: {}", usual_broker_port, host,
                                   port_query));
}

// Changes the address that the hop uses, which can be the mirror address. If the new address is that of the
// other partner, the two change places. A LOCAL route cannot have a mirror address.
sql::Change change_address(TripHop const& at, Address address) {
    auto const& before = *at.lookup.route;
    if (before.address.is_transport())
        return sql::CreateRoute{
            at.table().database,
            {new_route_name(at, std::nullopt), at.service(), {}, {}, std::move(address), {}}};
    auto after = before;
    bool const uses_mirror = at.hop.link && at.hop.link->address == before.mirror_address;
    if (address.is_local()) {
        after.address = std::move(address);
        after.mirror_address.reset();
    } else if (before.mirror_address &&
               is_address_of(at, address, uses_mirror ? before.address : *before.mirror_address)) {
        std::swap(after.address, *after.mirror_address);
    } else {
        (uses_mirror ? *after.mirror_address : after.address) = std::move(address);
    }
    return sql::AlterRoute{at.table().database, before, std::move(after)};
}

// Whether a route on another server leads to one of the database's services.
bool has_incoming_route(Estate const& estate, Site const& site) {
    auto const services = user_services(estate.database(site));
    for (auto const server : estate.index().neighbors[site.server])
        for (auto const& table : estate.routing(server).databases())
            for (auto const* service : services)
                if (server != site.server &&
                    reach_of(estate, {{server, table.name}, site, *service}).reach >= Reach::destination)
                    return true;
    return false;
}

}  // namespace

sql::Fix add_route(TripHop const& at, Route const* model) {
    sql::Fix fix{sql::EnableBroker{}};
    auto addressee = at.walk.addressee(at.hop);
    if (!at.identifier() && model != nullptr) addressee.identifier = model->broker_instance;
    // A probe has the identifier of the route that it tests.
    bool const is_from_route = !at.walk.message.to_broker_instance || at.conversation.is_implied;
    if (is_from_route && has_wrong_identifier(at.estate, addressee) &&
        !awaits_service(at, *addressee.identifier))
        addressee.identifier.reset();
    auto const destinations = destinations_of(at.estate, addressee);
    auto const destination = likely_destination(at, destinations);
    fix.keeps_addresses = model != nullptr && !misses_destination(at, *model, addressee, destinations);
    auto const next = fix.keeps_addresses ? NextAddress{model->address, model->mirror_address}
                                          : choose_address(at, destination, fix, !destinations.is_guess);
    Route route{"", at.service(), at.identifier(), {}, *next.address, next.mirror_address};
    if (fix.keeps_addresses || !destinations.is_guess) route.broker_instance = addressee.identifier;
    if (!fix.keeps_addresses && next.mirror_address)
        route.broker_instance = at.estate.database(*destination).service_broker_guid;
    choose_identifier(at, route, fix);
    route.name = new_route_name(at, route.broker_instance);
    // MATCH-3: a table's first route for a service also takes the messages that have no identifier.
    if (route.broker_instance && !route.address.is_local() &&
        at.routes().named(at.service().text()).empty() &&
        !at.estate.targets(at.hop.server).databases_with_service(at.service()).empty()) {
        Route const local{
            new_route_name(at, std::nullopt, "Local"), at.service(), {}, {}, Address("LOCAL"), {}};
        add_note(fix, "To keep dialogs that name no broker identifier on this server, first run: " +
                          sql::statement(sql::CreateRoute{at.table().database, local}, at.estate.now()));
    }
    fix.change = sql::CreateRoute{at.table().database, std::move(route)};
    return fix;
}

sql::Fix add_route_like(TripHop const& at, Route const& other) {
    bool const is_located = !at.destinations().sites.empty();
    auto fix = add_route(at, is_located ? nullptr : &other);
    fix.keeps_addresses = false;
    if (is_located && at.estate.index().hosts.resolve(at.hop.server, other.address).empty())
        add_note(fix, fmt::format("Route {} uses {}. If that is the same server, select it with --alias.",
                                  other.name, other.address.text()));
    return fix;
}

sql::Fix redirect(TripHop const& at) {
    auto const& route = *at.lookup.route;
    bool const serves_others = !route.remote_service_name || (at.identifier() && !route.broker_instance &&
                                                              has_service_in_several_databases(at));
    if (serves_others) return add_route(at);
    sql::Fix fix{sql::EnableBroker{}};
    fix.change =
        change_address(at, *choose_address(at, likely_destination(at, at.destinations()), fix).address);
    if (resulting_route(fix.change)->mirror_address)
        add_note(fix, "Check that the route's two addresses are then those of the mirroring partners.");
    else if (route.mirror_address)
        add_note(fix, "A LOCAL route has no mirror address, so this breaks again after a failover.");
    return fix;
}

std::optional<sql::Fix> follow_move(TripHop const& at) {
    auto const& conversation = at.conversation;
    auto const& address = at.hop.link->address;
    auto const destinations = at.destinations();
    if (!conversation.is_waiting() || !conversation.message.origin_database ||
        destinations.sites.size() != 1 || destinations.is_guess || at.lookup.route->mirror_address ||
        !at.estate.index().hosts.resolve(at.hop.server, address).empty())
        return std::nullopt;
    auto const& site = destinations.sites.front();
    CandidateLink const link(at.estate, conversation, origin_of(conversation), *likely_target(at));
    bool const has_moved =
        at.walk.is_return()
            ? at.estate.sites_with(at.service()).size() == 1
            : link.back.reach >= (at.walk.addressee(at.hop).identifier ? Reach::dead_end : Reach::near_miss);
    if (!has_moved || duplicate_of(at.estate, site) != nullptr) return std::nullopt;
    auto fix = redirect(at);
    fix.question = fmt::format("Has the service moved from {} to {}?", host_and_port(address.text()).host,
                               site_name(at.estate, site));
    add_candidates(fix, at.estate, conversation, link.target, at.walk.leg);
    return fix;
}

sql::Fix correct_address(TripHop const& at) {
    auto const& link = *at.hop.link;
    auto written = host_and_port(link.address.text());
    if (auto const word = ascii::lower(written.host); !link.to && !written.port)
        for (std::string const special : {"LOCAL", "TRANSPORT"})
            if (word == ascii::lower(special) || differ_by_typing(word, ascii::lower(special)))
                return {change_address(at, Address(special))};

    auto const destinations = at.destinations();
    if (written.host.empty() || (link.to && !is_on_path(at, link.to->server, destinations)))
        return redirect(at);
    if (link.to && !link.to->has_port) written.port = at.estate.server(link.to->server).port();
    if (written.port && (link.to || written.port != database_engine_port))
        return {change_address(at, tcp_address(written.host, *written.port))};
    sql::Fix fix{change_address(at, with_port_placeholder(written.host))};
    ask_for_port(fix, written.host);
    return fix;
}

sql::Fix add_ports(Estate const& estate, Site const& table, Route const& route) {
    sql::Fix fix{sql::AlterRoute{table.database, route, route}};
    auto const add_port = [&](Address& address) {
        if (!is_portless(address)) return;
        auto const host = host_and_port(address.text()).host;
        std::set<std::optional<int>> ports;
        for (auto const& match : estate.index().hosts.resolve(table.server, address))
            ports.insert(estate.server(match.server).port());
        auto const port = ports.size() == 1 ? *ports.begin() : std::nullopt;
        address = port ? tcp_address(host, *port) : with_port_placeholder(host);
        if (!port) ask_for_port(fix, host);
    };
    auto& after = std::get<sql::AlterRoute>(fix.change).after;
    add_port(after.address);
    if (after.mirror_address) add_port(*after.mirror_address);
    return fix;
}

sql::Fix enable_broker(Estate const& estate, Site const& site) {
    sql::Fix fix{
        .change = sql::EnableBroker{site.database},
        .note = site.database == "msdb"
                    ? "Stop SQL Server Agent first: the statement needs exclusive access to msdb."
                    : "The statement fails if another session uses the database. Do not run it on a "
                      "restored copy whose original is still in use: the copy would send its old messages.",
        .question = fmt::format("Should {} send and receive messages again?", site_name(estate, site))};
    auto const* duplicate = duplicate_of(estate, site);
    if (duplicate == nullptr || estate.database(*duplicate).broker == Broker::disabled) return fix;
    // One server cannot enable two brokers with the same identifier.
    if (!is_dormant_copy(estate, site) && has_incoming_route(estate, site)) {
        add_note(fix, fmt::format(
                          "Routes lead to this database. If {} stays in use too, run NEW_BROKER on the copy.",
                          site_name(estate, *duplicate)));
        return fix;
    }
    return {.change = sql::NewBroker{site.database, *estate.database(site).service_broker_guid},
            .note =
                "Warning: this discards all conversations and waiting messages of the database, and lets it "
                "receive messages meant for the original. Routes to it need its new identifier. If this "
                "database is the original, disable the broker of the copy and enable this one instead.",
            .question = fmt::format("Should {} run as a separate broker from {}?", site_name(estate, site),
                                    site_name(estate, *duplicate))};
}

std::optional<Site> likely_destination(TripHop const& at, Destinations const& destinations) {
    auto const& sites = destinations.sites;
    if (sites.empty()) return std::nullopt;
    for (auto const& site : sites)
        if (site.server == at.hop.server) return site;
    if (!at.conversation.message.origin_database) return sites.front();
    auto const rank = [&](Site const& site) {
        CandidateLink const link(at.estate, at.conversation, origin_of(at.conversation), site);
        return std::pair(link.support(), link.back.reach);
    };
    return *std::max_element(sites.begin(), sites.end(),
                             [&](Site const& a, Site const& b) { return rank(a) < rank(b); });
}

std::optional<Site> likely_target(TripHop const& at) {
    if (!at.walk.is_return()) return likely_destination(at, at.destinations());
    auto const& delivery = at.trip.outward().hops[*at.walk.answered_hop];
    return Site{delivery.server, delivery.database};
}

}  // namespace ssbroute::diagnosis

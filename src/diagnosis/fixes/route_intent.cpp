#include "diagnosis/fixes/route_intent.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <string>
#include <utility>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/estate/host_and_port.hpp"
#include "diagnosis/lookup.hpp"

namespace ssbroute::diagnosis {
namespace {

class IntentSearch {
public:
    IntentSearch(Estate const& estate, ServiceName const& service, Site const& to)
        : estate_(estate),
          service_(service),
          to_(to),
          identifier_(*estate.database(to).service_broker_guid) {}

    // Follows the order of the matching steps: routes that match the message shadow the others.
    RouteIntent from(Site const& table) {
        auto const& routes = estate_.database(table).routes;
        std::vector names = {std::string_view(service_.text())};
        for (auto const name : estate_.service_names().look_alikes(service_.text()))
            if (!is_service(name)) names.push_back(name);
        RouteIntent found;
        for (bool const has_identifier : {true, false})
            for (auto const name : names) {
                auto const named = routes.named(name);
                auto const matching =
                    has_identifier ? named.with_identifier(identifier_) : named.without_identifier();
                consider(table, matching.all(), found);
                if (found.lead == Lead::there ||
                    (found.lead == Lead::elsewhere && estate_.is_live(*found.route)))
                    return found;
            }
        for (auto const name : names)
            for (auto const& others : routes.named(name).by_identifier())
                consider(table, others.all(), found);
        consider(table, routes.unnamed().without_identifier().all(), found);
        if (found.lead == Lead::there) return found;
        // A merely similar name may be a service of another server, so its route is no evidence against the
        // link.
        for (auto const name : estate_.misspellings(service_)) {
            RouteIntent similar;
            if (!is_service(name)) consider(table, routes.named(name).all(), similar);
            if (similar.lead == Lead::there) return similar;
        }
        return found;
    }

    // Replies always carry an identifier. A route with a stale one was therefore written to come before the
    // routes without one (MATCH-1), which may serve other senders.
    RouteIntent of_replies_from(Site const& table) {
        auto found = from(table);
        if (found.lead != Lead::elsewhere || found.names_database || found.route->broker_instance)
            return found;
        passed_.clear();
        for (auto const& route : estate_.database(table).routes.named(service_.text()).all()) {
            if (!route.broker_instance || names_given_database(route) || !estate_.is_live(route)) continue;
            if (auto stale = of_route(table, route); stale.lead == Lead::there) return stale;
        }
        return found;
    }

private:
    [[nodiscard]] bool is_service(std::string_view name) const {
        return estate_.index().services.contains(std::string(name));
    }

    [[nodiscard]] bool names_given_database(Route const& route) const {
        return route.broker_instance && !estate_.sites_with(*route.broker_instance).empty();
    }

    void consider(Site const& table, std::span<Route const> routes, RouteIntent& best) {
        for (auto const& route : routes) {
            if (best.lead == Lead::there) return;
            auto one = of_route(table, route);
            bool const replaces_expired =
                one.lead == Lead::elsewhere && best.lead == Lead::elsewhere && !estate_.is_live(*best.route);
            if (one.lead > best.lead || replaces_expired) best = std::move(one);
        }
    }

    RouteIntent of_route(Site const& table, Route const& route) {
        bool const names_it = route.broker_instance == identifier_;
        RouteIntent found{Lead::nowhere, &route, table, names_it};
        if (!names_it && names_given_database(route)) {
            found.lead = Lead::elsewhere;
        } else if (route.address.is_local()) {
            if (route.remote_service_name || table.server == to_.server) found.lead = at_server(table.server);
        } else {
            auto addresses = network_addresses_of(route);
            if (auto const in_name = Address::that_begins(service_.text()); in_name && addresses.empty())
                addresses.push_back(*in_name);
            for (auto const& address : addresses) follow(address, found);
        }
        // The identifier outlives the address when a database moves.
        if (names_it && found.lead == Lead::nowhere) found.lead = Lead::there;
        found.names_database |= names_it;
        return found;
    }

    void follow(Address const& address, RouteIntent& found) {
        auto const matches = estate_.index().hosts.resolve(found.table.server, address);
        if (matches.empty() && address.is_well_formed()) found.lead = std::max(found.lead, Lead::elsewhere);
        for (auto const& match : matches) {
            // Another port can belong to another instance, so it shows nothing either way.
            bool const is_other_port = !match.has_port && address.is_well_formed() &&
                                       host_and_port(address.text()).port != database_engine_port;
            if (is_other_port || found.lead == Lead::there) continue;
            auto const here = at_server(match.server);
            found.lead = std::max(found.lead, here);
            // A forwarder passes messages on unless the database is there to take them.
            bool const takes_them = here == Lead::there && estate_.database(to_).broker == Broker::enabled;
            if (takes_them || !is_one_of(match.server, estate_.index().forwarders) ||
                !passed_.insert(match.server).second)
                continue;
            auto onward = from({match.server, "msdb"});
            bool const is_named = onward.route != nullptr && onward.route->remote_service_name;
            if (here == Lead::there && !is_named) onward = passed_on_by(match.server);
            bool const overrides = here == Lead::there && onward.lead == Lead::elsewhere;
            if (onward.lead > found.lead || overrides) found = std::move(onward);
        }
    }

    // A network route for the service in msdb takes its messages away, even if its destination is unclear,
    // unless it names a given database. So does a catch-all route to a server that was not given.
    [[nodiscard]] RouteIntent passed_on_by(ServerId id) const {
        auto const& routes = estate_.routing(id).msdb().routes;
        for (auto const& route : routes.named(service_.text()).all())
            if (route.address.is_network() && !names_given_database(route))
                return {Lead::elsewhere, &route, {id, "msdb"}};
        for (auto const& route : routes.unnamed().without_identifier().all())
            if (route.address.is_network() && !leads_to_given_server(estate_, id, route))
                return {Lead::elsewhere, &route, {id, "msdb"}};
        return {};
    }

    [[nodiscard]] Lead at_server(ServerId id) const {
        auto const is_replica_here = [&](Site const& site) {
            return site.server == id && is_same_database(estate_, to_, site);
        };
        if (any_of(estate_.sites_with(identifier_), is_replica_here)) return Lead::there;
        bool const lacks_list = estate_.server(id).assumed(Unknown::services) != nullptr &&
                                !estate_.server(id).knows_identifier("msdb") &&
                                !is_one_of(id, estate_.index().forwarders);
        bool const has_rival = any_of(estate_.routing(id).databases(), [&](Database const& one) {
            return has_service(one, service_) || has_unknown_services(estate_, {id, one.name});
        });
        return lacks_list || has_rival ? Lead::elsewhere : Lead::nowhere;
    }

    Estate const& estate_;
    ServiceName const& service_;
    Site const& to_;
    BrokerIdentifier const& identifier_;
    std::set<ServerId> passed_;
};

}  // namespace

RouteIntent route_intent(Estate const& estate, Site const& from, ServiceName const& service, Site const& to) {
    return IntentSearch(estate, service, to).from(from);
}

RouteIntent return_intent(Estate const& estate, Site const& receiver,
                          std::optional<ServiceName> const& from_service, Site const& sender) {
    if (from_service) return IntentSearch(estate, *from_service, sender).of_replies_from(receiver);
    RouteIntent best;
    for (auto const* service : user_services(estate.database(sender))) {
        auto one = IntentSearch(estate, *service, sender).of_replies_from(receiver);
        if (one.lead > best.lead) best = std::move(one);
        if (best.lead == Lead::there) break;
    }
    return best;
}

}  // namespace ssbroute::diagnosis

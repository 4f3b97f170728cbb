#include "diagnosis/fixes/route_reach.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <span>
#include <utility>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/estate/router.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/host_and_port.hpp"

namespace ssbroute::diagnosis {
namespace {

class ReachSearch {
public:
    ReachSearch(Estate const& estate, Direction direction)
        : estate_(estate),
          direction_(std::move(direction)),
          destination_identifier_(*estate.database(direction_.to).service_broker_guid),
          message_identifier_(destination_identifier_) {}

    [[nodiscard]] RouteReach of_table() const {
        auto const& table = estate_.database(direction_.from).routes;
        auto const spellings = spellings_of(estate_, direction_.service);
        for (auto const& name : spellings)
            if (auto live = best_of(matched_by_name(estate_, direction_.from, name, message_identifier_));
                live.route)
                return live;
        for (auto const& name : spellings) {
            auto const routes = table.named(name.text());
            if (auto expired = best_of(routes.with_identifier(message_identifier_)); expired.route)
                return expired;
            // A named database is a link of its own, so the routes to others say nothing about it.
            auto other = best_of(direction_.is_named ? routes.without_identifier() : routes.all());
            if (other.route) return other;
        }
        if (direction_.from.server == direction_.to.server) return {};
        std::vector<Route> remote;
        for (auto const& route : table.unnamed().without_identifier())
            if (!route.address.is_local()) remote.push_back(route);
        return best_of(remote);
    }

    [[nodiscard]] RouteReach of_route(Route const& route) const {
        auto const& named = route.broker_instance;
        if (named && named != destination_identifier_ && !estate_.sites_with(*named).empty())
            return {Reach::elsewhere, route};
        auto found = of_addresses(route);
        found.route = route;
        auto& reach = found.reach;
        if (named == destination_identifier_)
            reach = reach == Reach::elsewhere || reach == Reach::near_miss ? Reach::near_miss
                                                                           : Reach::destination_by_identifier;
        else if (named && reach != Reach::elsewhere &&
                 estate_.server(direction_.to.server).knows_identifier(direction_.to.database))
            reach = Reach::near_miss;
        return found;
    }

private:
    // Only the live routes count, or else those that expired last. Among equals, declared names win.
    [[nodiscard]] RouteReach best_of(std::span<Route const> routes) const {
        bool const has_live = any_of(routes, [&](Route const& one) { return estate_.is_live(one); });
        std::optional<UtcTime> last;
        for (auto const& route : routes) last = std::max(last, route.lifetime);
        auto const rank = [](RouteReach const& one) {
            return std::pair(one.reach, one.assumed_names.empty());
        };
        RouteReach best;
        for (auto const& route : routes)
            if (has_live ? estate_.is_live(route) : route.lifetime == last)
                if (auto found = of_route(route); !best.route || rank(found) > rank(best))
                    best = std::move(found);
        return best;
    }

    [[nodiscard]] RouteReach of_addresses(Route const& route) const {
        auto const server = direction_.from.server;
        if (route.address.is_local())
            return {hosts_destination(server) ? Reach::destination : Reach::elsewhere};
        auto addresses = network_addresses_of(route);
        if (route.address.is_transport()) {
            auto const in_name = Address::that_begins(direction_.service.text());
            if (!in_name) return {Reach::dead_end};
            addresses = {*in_name};
        }
        RouteReach best{Reach::elsewhere};
        for (auto const& address : addresses)
            for (auto const& match : estate_.index().hosts.resolve(server, address)) {
                auto found = hosts_destination(match.server) ? RouteReach{Reach::destination}
                                                             : through_forwarder(match.server, route);
                if (!match.has_port || !address.is_well_formed())
                    found.reach = found.reach >= Reach::near_miss ? Reach::near_miss : Reach::elsewhere;
                if (found.reach == Reach::elsewhere) continue;
                best.reach = std::max(best.reach, found.reach);
                best.assumed_names.merge(found.assumed_names);
                if (match.is_assumed() && match.role != ListenerRole::secondary)
                    best.assumed_names.emplace(host_and_port(address.text()).host, match.server);
            }
        return best;
    }

    [[nodiscard]] bool hosts_destination(ServerId server) const {
        return any_of(estate_.sites_with(destination_identifier_), [&](Site const& site) {
            return site.server == server && is_same_database(estate_, direction_.to, site);
        });
    }

    [[nodiscard]] RouteReach through_forwarder(ServerId server, Route const& route) const {
        if (!is_one_of(server, estate_.index().forwarders)) return {Reach::elsewhere};
        auto onward = *this;
        onward.direction_.from = {server, "msdb"};
        onward.direction_.is_named |= route.broker_instance == destination_identifier_;
        onward.message_identifier_ = route.broker_instance.value_or(message_identifier_);
        // A search that returns to this forwarder has found a loop.
        auto const [known, is_new] =
            forwarded_->try_emplace({server, onward.message_identifier_}, RouteReach{Reach::elsewhere});
        if (is_new) known->second = onward.of_table();
        bool const ends_here = known->second.reach == Reach::dead_end && !onward.direction_.is_named &&
                               any_of(estate_.routing(server).databases(), [&](Database const& one) {
                                   return has_service(one, direction_.service);
                               });
        return ends_here ? RouteReach{Reach::elsewhere} : known->second;
    }

    using Forwarded = std::map<std::pair<ServerId, BrokerIdentifier>, RouteReach>;

    Estate const& estate_;
    Direction direction_;
    BrokerIdentifier const& destination_identifier_;
    BrokerIdentifier message_identifier_;  // of the messages that reach this table
    std::shared_ptr<Forwarded> forwarded_ = std::make_shared<Forwarded>();
};

}  // namespace

RouteReach reach_of(Estate const& estate, Direction const& direction) {
    return ReachSearch(estate, direction).of_table();
}

RouteReach reach_of(Estate const& estate, Direction const& direction, Route const& route) {
    return ReachSearch(estate, direction).of_route(route);
}

std::vector<ServiceName> spellings_of(Estate const& estate, ServiceName const& service) {
    std::vector found = {service};
    for (auto const name : estate.service_names().look_alikes(service.text()))
        if (ServiceName other{std::string(name)}; estate.sites_with(other).empty())
            found.push_back(std::move(other));
    return found;
}

std::vector<Route> matched_by_name(Estate const& estate, Site const& table, ServiceName const& service,
                                   std::optional<BrokerIdentifier> const& identifier) {
    auto const& database = estate.database(table);
    if (database.routes.named(service.text()).empty()) return {};
    Router const router(estate.routing(table.server), database, database.routes, estate.now(),
                        estate.profile());
    auto const routing = router.route(service, identifier);
    if (routing.matched_by > Rule::match_3) return {};
    return {routing.matched.begin(), routing.matched.end()};
}

}  // namespace ssbroute::diagnosis

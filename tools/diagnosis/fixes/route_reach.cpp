#include "diagnosis/fixes/route_reach.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <span>
#include <utility>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/estate/router.hpp"
#include "diagnosis/lookup.hpp"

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
            if (auto expired = best_of(routes.with_identifier(message_identifier_).all()); expired.route)
                return expired;
            // A named database is a link of its own, so the routes to others say nothing about it.
            auto other = best_of(direction_.is_named ? routes.without_identifier().all() : routes.all());
            if (other.route) return other;
        }
        if (direction_.from.server == direction_.to.server) return {};
        return best_of(table.unnamed().without_identifier().without_local().all());
    }

    [[nodiscard]] Reach of_route(Route const& route) const {
        auto const& named = route.broker_instance;
        if (named && named != destination_identifier_ && !estate_.sites_with(*named).empty())
            return Reach::elsewhere;
        auto const address = of_addresses(route);
        if (named == destination_identifier_)
            return address == Reach::elsewhere || address == Reach::near_miss
                       ? Reach::near_miss
                       : Reach::destination_by_identifier;
        if (!named || !estate_.server(direction_.to.server).knows_identifier(direction_.to.database))
            return address;
        return address == Reach::elsewhere ? address : Reach::near_miss;
    }

private:
    // Only the live routes count, or else those that expired last.
    [[nodiscard]] RouteReach best_of(std::span<Route const> routes) const {
        bool const has_live = any_of(routes, [&](Route const& one) { return estate_.is_live(one); });
        std::optional<UtcTime> last;
        for (auto const& route : routes) last = std::max(last, route.lifetime);
        RouteReach best;
        for (auto const& route : routes)
            if (has_live ? estate_.is_live(route) : route.lifetime == last)
                if (auto const reach = of_route(route); !best.route || reach > best.reach)
                    best = {reach, route};
        return best;
    }

    [[nodiscard]] Reach of_addresses(Route const& route) const {
        auto const server = direction_.from.server;
        if (route.address.is_local())
            return hosts_destination(server) ? Reach::destination : Reach::elsewhere;
        auto addresses = network_addresses_of(route);
        if (route.address.is_transport()) {
            auto const in_name = Address::that_begins(direction_.service.text());
            if (!in_name) return Reach::dead_end;
            addresses = {*in_name};
        }
        auto best = Reach::elsewhere;
        for (auto const& address : addresses)
            for (auto const& match : estate_.index().hosts.resolve(server, address)) {
                auto const reach = hosts_destination(match.server) ? Reach::destination
                                                                   : through_forwarder(match.server, route);
                if (match.has_port && address.is_well_formed())
                    best = std::max(best, reach);
                else if (reach >= Reach::near_miss)
                    best = std::max(best, Reach::near_miss);
            }
        return best;
    }

    [[nodiscard]] bool hosts_destination(ServerId server) const {
        return any_of(estate_.sites_with(destination_identifier_), [&](Site const& site) {
            return site.server == server && is_same_database(estate_, direction_.to, site);
        });
    }

    [[nodiscard]] Reach through_forwarder(ServerId server, Route const& route) const {
        if (!is_one_of(server, estate_.index().forwarders)) return Reach::elsewhere;
        auto onward = *this;
        onward.direction_.from = {server, "msdb"};
        onward.direction_.is_named |= route.broker_instance == destination_identifier_;
        onward.message_identifier_ = route.broker_instance.value_or(message_identifier_);
        // A search that returns to this forwarder has found a loop.
        auto const [known, is_new] =
            forwarded_->try_emplace({server, onward.message_identifier_}, Reach::elsewhere);
        if (is_new) known->second = onward.of_table().reach;
        bool const ends_here = known->second == Reach::dead_end && !onward.direction_.is_named &&
                               any_of(estate_.routing(server).databases(), [&](Database const& one) {
                                   return has_service(one, direction_.service);
                               });
        return ends_here ? Reach::elsewhere : known->second;
    }

    using Forwarded = std::map<std::pair<ServerId, BrokerIdentifier>, Reach>;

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

Reach reach_of(Estate const& estate, Direction const& direction, Route const& route) {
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
    Router const router(estate.routing(table.server), database, database.routes, estate.now());
    auto const routing = router.route(service, identifier);
    if (routing.matched_by > Rule::match_3) return {};
    return {routing.matched.begin(), routing.matched.end()};
}

}  // namespace ssbroute::diagnosis

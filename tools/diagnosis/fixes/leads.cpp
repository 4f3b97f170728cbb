#include "diagnosis/fixes/leads.hpp"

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

class LeadSearch {
public:
    LeadSearch(Estate const& estate, Direction direction)
        : estate_(estate),
          direction_(std::move(direction)),
          own_(*estate.database(direction_.to).service_broker_guid),
          carried_(own_) {}

    [[nodiscard]] Lead of_table() const {
        auto const& table = estate_.database(direction_.from).routes;
        auto const spellings = spellings_of(estate_, direction_.service);
        for (auto const& name : spellings)
            if (auto live = best_of(matched_by_name(estate_, direction_.from, name, carried_)); live.route)
                return live;
        for (auto const& name : spellings) {
            auto const routes = table.named(name.text());
            if (auto expired = best_of(routes.with_identifier(carried_).all()); expired.route) return expired;
            // A named database is a link of its own, so the routes to others say nothing about it.
            auto other = best_of(direction_.is_named ? routes.without_identifier().all() : routes.all());
            if (other.route) return other;
        }
        if (direction_.from.server == direction_.to.server) return {};
        return best_of(table.unnamed().without_identifier().without_local().all());
    }

    [[nodiscard]] Leads of_route(Route const& route) const {
        auto const& named = route.broker_instance;
        if (named && named != own_ && !estate_.sites_with(*named).empty()) return Leads::elsewhere;
        auto const address = of_addresses(route);
        if (named == own_)
            return address == Leads::elsewhere || address == Leads::nearly ? Leads::nearly : Leads::by_name;
        if (!named || !estate_.server(direction_.to.server).knows_identifier(direction_.to.database))
            return address;
        return address == Leads::elsewhere ? address : Leads::nearly;
    }

private:
    // Only the live routes count, or else those that expired last.
    [[nodiscard]] Lead best_of(std::span<Route const> routes) const {
        bool const has_live = any_of(routes, [&](Route const& one) { return estate_.is_live(one); });
        std::optional<UtcTime> last;
        for (auto const& route : routes) last = std::max(last, route.lifetime);
        Lead best;
        for (auto const& route : routes)
            if (has_live ? estate_.is_live(route) : route.lifetime == last)
                if (auto const leads = of_route(route); !best.route || leads > best.leads)
                    best = {leads, route};
        return best;
    }

    [[nodiscard]] Leads of_addresses(Route const& route) const {
        auto const server = direction_.from.server;
        if (route.address.is_local()) return is_home(server) ? Leads::there : Leads::elsewhere;
        auto addresses = network_addresses_of(route);
        if (route.address.is_transport()) {
            auto const in_name = Address::that_begins(direction_.service.text());
            if (!in_name) return Leads::nowhere;
            addresses = {*in_name};
        }
        auto best = Leads::elsewhere;
        for (auto const& address : addresses)
            for (auto const& match : estate_.index().hosts.resolve(server, address)) {
                auto const leads = is_home(match.server) ? Leads::there : beyond(match.server, route);
                if (match.has_port && address.is_well_formed())
                    best = std::max(best, leads);
                else if (leads >= Leads::nearly)
                    best = std::max(best, Leads::nearly);
            }
        return best;
    }

    [[nodiscard]] bool is_home(ServerId server) const {
        return any_of(estate_.sites_with(own_), [&](Site const& site) {
            return site.server == server && is_same_database(estate_, direction_.to, site);
        });
    }

    [[nodiscard]] Leads beyond(ServerId server, Route const& route) const {
        if (!is_one_of(server, estate_.index().forwarders)) return Leads::elsewhere;
        auto onward = *this;
        onward.direction_.from = {server, "msdb"};
        onward.direction_.is_named |= route.broker_instance == own_;
        onward.carried_ = route.broker_instance.value_or(carried_);
        // A search that returns to this forwarder has found a loop.
        auto const [known, is_new] = forwarded_->try_emplace({server, onward.carried_}, Leads::elsewhere);
        if (is_new) known->second = onward.of_table().leads;
        bool const ends_here = known->second == Leads::nowhere && !onward.direction_.is_named &&
                               any_of(estate_.routing(server).databases(), [&](Database const& one) {
                                   return has_service(one, direction_.service);
                               });
        return ends_here ? Leads::elsewhere : known->second;
    }

    using Forwarded = std::map<std::pair<ServerId, BrokerIdentifier>, Leads>;

    Estate const& estate_;
    Direction direction_;
    BrokerIdentifier const& own_;  // of the destination
    BrokerIdentifier carried_;     // by the messages that reach this table
    std::shared_ptr<Forwarded> forwarded_ = std::make_shared<Forwarded>();
};

}  // namespace

Lead lead_of(Estate const& estate, Direction const& direction) {
    return LeadSearch(estate, direction).of_table();
}

Leads lead_of(Estate const& estate, Direction const& direction, Route const& route) {
    return LeadSearch(estate, direction).of_route(route);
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

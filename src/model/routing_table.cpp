#include "model/routing_table.hpp"

#include <algorithm>
#include <numeric>
#include <string>
#include <tuple>
#include <unordered_map>
#include <unordered_set>
#include <utility>

namespace ssbroute {
namespace {

// The sort key of the stored routes. Picks and seeded samples depend on this order, so it does not depend on
// the order in which the routes were given.
auto storage_key(Route const& route) {
    auto const& last_address = route.mirror_address ? *route.mirror_address : route.address;
    return std::tie(route.remote_service_name, route.broker_instance, route.address, route.mirror_address,
                    route.address.text(), last_address.text(), route.name);
}

// Splits the values into runs of neighbors with equal keys.
template <typename Value, typename Key>
std::vector<std::span<Value const>> runs_of(std::vector<Value> const& values, Key key) {
    std::vector<std::span<Value const>> runs;
    for (auto begin = values.begin(); begin != values.end();) {
        auto const end =
            std::find_if(begin + 1, values.end(), [&](Value const& one) { return key(one) != key(*begin); });
        runs.emplace_back(&*begin, static_cast<std::size_t>(end - begin));
        begin = end;
    }
    return runs;
}

}  // namespace

std::span<Route const> RoutesOfOneName::all() const {
    if (sets_.empty()) return {};
    // A table stores the routes of a name contiguously.
    return {sets_.front().data(), sets_.back().data() + sets_.back().size()};
}

std::span<Route const> RoutesOfOneName::without_identifier() const {
    if (sets_.empty() || sets_.front().front().broker_instance) return {};
    return sets_.front();
}

std::span<Route const> RoutesOfOneName::with_identifier(BrokerIdentifier const& identifier) const {
    auto const found = std::partition_point(sets_.begin(), sets_.end(), [&](std::span<Route const> set) {
        return set.front().broker_instance < identifier;
    });
    if (found == sets_.end() || found->front().broker_instance != identifier) return {};
    return *found;
}

std::span<std::span<Route const> const> RoutesOfOneName::by_identifier() const {
    return sets_.subspan(without_identifier().empty() ? 0 : 1);
}

struct RoutingTable::Index {
    explicit Index(std::vector<Route> given);

    std::vector<Route> routes;
    std::vector<std::span<Route const>> sets;
    std::unordered_map<std::string_view, RoutesOfOneName> named;
    RoutesOfOneName unnamed;
    std::vector<Route const*> as_given;
    std::vector<Route const*> by_lifetime;
};

RoutingTable::Index::Index(std::vector<Route> given) : as_given(given.size()) {
    std::vector<std::size_t> order(given.size());
    std::iota(order.begin(), order.end(), 0U);
    std::sort(order.begin(), order.end(),
              [&](std::size_t i, std::size_t j) { return storage_key(given[i]) < storage_key(given[j]); });
    routes.reserve(given.size());
    for (auto const i : order) as_given[i] = &routes.emplace_back(std::move(given[i]));

    sets = runs_of(routes,
                   [](Route const& one) { return std::tie(one.remote_service_name, one.broker_instance); });
    auto const name_of = [](std::span<Route const> const& set) -> auto const& {
        return set.front().remote_service_name;
    };
    for (auto const run : runs_of(sets, name_of)) {
        if (auto const& name = name_of(run.front()))
            named.emplace(name->text(), RoutesOfOneName(run));
        else
            unnamed = RoutesOfOneName(run);
    }

    for (Route const& route : routes)
        if (route.lifetime) by_lifetime.push_back(&route);
    std::sort(by_lifetime.begin(), by_lifetime.end(),
              [](Route const* a, Route const* b) { return a->lifetime < b->lifetime; });
}

RoutingTable::RoutingTable(std::vector<Route> routes)
    : index_(std::make_shared<Index const>(std::move(routes))) {}

Expected<RoutingTable> RoutingTable::create(std::vector<Route> routes) {
    std::unordered_set<std::string_view> names;
    for (std::size_t i = 0; i < routes.size(); ++i) {
        if (!names.insert(routes[i].name).second)
            return tl::unexpected(
                Error{"/" + std::to_string(i) + "/name", "duplicate route name '" + routes[i].name + "'"});
    }
    return RoutingTable(std::move(routes));
}

std::size_t RoutingTable::size() const { return index_->routes.size(); }

std::vector<Route const*> RoutingTable::as_given() const { return index_->as_given; }

RoutesOfOneName RoutingTable::named(std::string_view service_name) const {
    auto const found = index_->named.find(service_name);
    return found == index_->named.end() ? RoutesOfOneName() : found->second;
}

RoutesOfOneName RoutingTable::unnamed() const { return index_->unnamed; }

std::span<Route const* const> RoutingTable::by_lifetime() const { return index_->by_lifetime; }

}  // namespace ssbroute

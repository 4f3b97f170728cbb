// The context that every rule receives, and the operations on lists of routes.
#pragma once

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "model/outcome.hpp"
#include "model/scenario.hpp"
#include "routing/arbiter.hpp"
#include "routing/list_cache.hpp"
#include "routing/observer.hpp"

namespace ssbroute::routing {

/// A plain list of routes.
using Routes = std::span<Route const>;
using Databases = std::span<Database const* const>;
using Groups = std::span<std::vector<Route> const>;

/// One run of the routing process. The lists that it returns are valid until the run ends.
class Decision {
public:
    Decision(Scenario const& of, ListCache& cache, Observer& observed_by)
        : scenario(of),
          arbiter(cache),
          observer(observed_by),
          cache_(cache),
          identifier_(&of.message().to_broker_instance),
          is_outgoing_(of.origin() != nullptr) {}

    Scenario const& scenario;
    /// Makes the arbitrary picks, and answers the questions that the documentation leaves open (readings).
    Arbiter& arbiter;
    /// Records the trace, and has no effect on the outcome.
    Observer& observer;

    [[nodiscard]] Instance const& instance() const { return scenario.instance(); }
    [[nodiscard]] Message const& message() const { return scenario.message(); }
    /// The conversation's service name.
    [[nodiscard]] ServiceName const& service() const { return message().to_service_name; }
    /// The broker identifier that the conversation specifies, if any. After LOOP-1, it can be a route's.
    [[nodiscard]] std::optional<BrokerIdentifier> const& identifier() const { return *identifier_; }
    /// Whether a database of this instance sent the message. Otherwise, the message is incoming.
    [[nodiscard]] bool is_outgoing() const { return is_outgoing_; }
    /// The same decision, for an incoming message with this identifier (LOOP-1). Refers to its argument.
    [[nodiscard]] Decision as_incoming(std::optional<BrokerIdentifier> const& carried) const {
        Decision incoming = *this;
        incoming.identifier_ = &carried;
        incoming.is_outgoing_ = false;
        return incoming;
    }

    /// The routes that `make` returns.
    template <typename Make>
    [[nodiscard]] Routes list(Make make) const {
        return cache_.list(make);
    }

    /// The routes or databases that satisfy `condition`.
    template <typename Item, typename Condition>
    [[nodiscard]] std::span<Item const> filter(std::span<Item const> items, Condition condition) const {
        return cache_.list([&] {
            std::vector<Item> kept;
            std::copy_if(items.begin(), items.end(), std::back_inserter(kept), condition);
            return kept;
        });
    }

    /// The first route for each value of `key`.
    template <typename Key>
    [[nodiscard]] Routes unique_by(Routes routes, Key key) const {
        std::set<decltype(key(routes.front()))> seen;
        return filter(routes, [&](Route const& route) { return seen.insert(key(route)).second; });
    }

    /// One group for each value of `key`, in ascending order.
    template <typename Key>
    [[nodiscard]] Groups group_by(Routes routes, Key key) const {
        return cache_.list([&] {
            std::map<decltype(key(routes.front())), std::vector<Route>> by_key;
            for (Route const& route : routes) by_key[key(route)].push_back(route);
            std::vector<std::vector<Route>> groups;
            for (auto& entry : by_key) groups.push_back(std::move(entry.second));
            return groups;
        });
    }

    /// The routes of both lists, ordered by address.
    [[nodiscard]] Routes merge(Routes first, Routes second) const {
        return list([&] {
            std::vector<Route> both(first.begin(), first.end());
            both.insert(both.end(), second.begin(), second.end());
            std::stable_sort(both.begin(), both.end(),
                             [](Route const& a, Route const& b) { return a.address < b.address; });
            return both;
        });
    }

private:
    ListCache& cache_;
    std::optional<BrokerIdentifier> const* identifier_;
    bool is_outgoing_;
};

/// The whole routing process.
Outcome route(Decision const& decision);

/// Its three stages, applied to the live routes of one table.
Outcome route_with(Decision const& decision, Routes routes);

}  // namespace ssbroute::routing

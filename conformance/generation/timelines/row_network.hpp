// The network of a row. The script turns conditions on and off, and one function computes all routes and
// links from them. The differences become events, so one repair cannot undo another fault.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "conformance/generation/timelines/rows.hpp"
#include "delivery/timeline/event.hpp"

namespace ssbroute::generation::rows {

/// A user database, and where it runs.
struct Site {
    std::string database;
    unsigned identifier = 0;
    /// The first runs the database at the start. The second, if any, is its mirror or its next host.
    std::vector<std::string> hosts;
    Replicas replicas = Replicas::single;
    std::string host = hosts.front();
    /// What the routes say. They are out of date until a move or a new identifier is repaired.
    std::string routed_host = host;
    unsigned routed_identifier = identifier;

    [[nodiscard]] std::string const& other_host() const { return host == hosts[0] ? hosts.at(1) : hosts[0]; }
};

/// A service in a database.
struct Party {
    std::string service;
    Site* site = nullptr;
    /// Unique among the parties that routes lead to.
    std::string label = service;
};

/// A routing table is named after its database, or for msdb after its instance.
struct Condition {
    enum class Kind : std::uint8_t {
        /// In the table `place`, the route to the party `object`, or every route if that is empty, is
        /// missing.
        dropped,
        /// The same routes lead to an address that no instance has.
        dead_end,
        /// The same routes lead to an instance that does not forward, or into a loop.
        detour,
        /// The link between the instances `place` and `object` is down.
        link_down,
        /// The initiator has a route to a second target, which only an unpinned conversation takes.
        rival_route,
        /// Each table on the path has a route that no message matches.
        unused_routes,
    };
    Kind kind = Kind::dropped;
    std::string place = {};
    std::string object = {};

    friend bool operator==(Condition const&, Condition const&) = default;
};
using Conditions = std::vector<Condition>;

BrokerIdentifier numbered_identifier(unsigned number);

class RowNetwork {
public:
    explicit RowNetwork(Row const& row);
    RowNetwork(RowNetwork const&) = delete;
    RowNetwork& operator=(RowNetwork const&) = delete;

    /// The instances with their current routes. Call this once, before any change.
    [[nodiscard]] std::vector<delivery::InstanceSetup> start();
    /// The events that bring the routes and links up to date.
    [[nodiscard]] std::vector<delivery::EventKind> changes();

    /// A condition that is added twice holds until it is removed twice.
    void add(Conditions const& conditions);
    void remove(Conditions const& conditions);

    /// `place` is the sender or the receiver.
    [[nodiscard]] Party const& party(Place place) const {
        return row_.is_initiator(place) ? initiator : target;
    }
    [[nodiscard]] Party const& sender() const { return party(Place::sender); }
    [[nodiscard]] Party const& receiver() const { return party(Place::receiver); }
    /// The forwarders on the path to a party, in order.
    [[nodiscard]] std::vector<std::string> forwarders_to(Party const& to) const;
    /// The last forwarder before the receiver. Empty if there is none.
    [[nodiscard]] std::string last_forwarder() const;
    /// Cuts every host of `from` off from its next hop toward `to`.
    [[nodiscard]] Conditions cut(Party const& from, Party const& to) const;
    [[nodiscard]] delivery::InstanceNumber number(std::string const& host) const;
    [[nodiscard]] delivery::Endpoint endpoint(std::string const& table) const;

    /// An instance that no route leads to.
    static constexpr auto bystander = "w";

    Party initiator;
    Party target;
    Party neighbor_initiator;
    Party neighbor_target;
    /// The sender's other peers.
    std::vector<Party> branches;
    /// When the routes of a table expire, and when those of all other tables do.
    std::map<std::string, UtcTime> expiry;
    std::optional<UtcTime> lease;

private:
    using Link = std::pair<std::string, std::string>;
    /// By table and route name.
    using RouteMap = std::map<std::pair<std::string, std::string>, Route>;

    Party add_party(std::string service, Site site);
    void add_hosts();
    [[nodiscard]] Address address(std::string const& host) const;
    [[nodiscard]] bool holds(Condition::Kind kind, std::string const& place = {},
                             std::string const& object = {}) const;
    [[nodiscard]] std::optional<Route> route(std::string const& table, std::string const& here,
                                             Party const& to, std::string const& next_hop) const;
    void add_path(RouteMap& routes, Party const& from, Party const& to,
                  std::vector<std::string> const& via) const;
    [[nodiscard]] RouteMap current_routes() const;
    [[nodiscard]] RoutingTable table_of(std::string const& table) const;
    [[nodiscard]] delivery::InstanceSetup instance(std::string const& host) const;

    Row row_;
    std::deque<Site> sites_;
    std::optional<Party> rival_;
    /// Has the target's service and instance, but another identifier.
    std::optional<Party> decoy_;
    std::multimap<Site const*, std::string> services_;
    std::vector<std::string> forwarders_;
    std::vector<std::string> hosts_;
    Conditions conditions_;
    RouteMap routes_;
    std::set<Link> broken_links_;
};

}  // namespace ssbroute::generation::rows

// The state of a timeline's instances, databases and links between two events.
#pragma once

#include <compare>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "delivery/timeline/event.hpp"
#include "model/error.hpp"
#include "model/instance.hpp"

namespace ssbroute::delivery {

/// Identifies a database across moves and failovers. All copies of a mirrored database share one number.
using DatabaseNumber = std::size_t;

/// Identifies the routing table of one copy of a database, across moves.
using TableNumber = std::size_t;

/// A database between two changes of its broker identifier. Each change removes its conversations.
struct Incarnation {
    DatabaseNumber database = 0;
    std::size_t restores = 0;

    friend auto operator<=>(Incarnation const&, Incarnation const&) = default;
};

/// An instance between two events. `Timeline::instance_for` gives the input for a routing decision.
class InstanceState {
public:
    explicit InstanceState(InstanceSetup const& setup);

    /// States with the same key give the same routing decisions, unless an event has changed a route.
    [[nodiscard]] void const* cache_key() const { return &effective_.msdb(); }

    Reach reach = Reach::up;
    MirrorRole role;
    /// `role` is copied from the instance where the timeline omits it.
    std::vector<MirroredDatabase> mirrored_databases;
    std::optional<std::map<Address, InstanceNumber>> links;

private:
    // Both instances keep their initial routes. Only Timeline knows the later ones.
    friend class Configuration;
    friend class Timeline;

    [[nodiscard]] Expected<Instance> routing_view() const;

    Instance configured_;
    // Mirroring roles are applied, and no route request is pending.
    Instance effective_;
    // Once an event changes the databases, both omit the services, which would be copied at every event.
    bool has_services_ = true;
};

/// Whether the host is `localhost`, `127.0.0.1` or `[::1]`.
bool is_loopback(Address const& address);

/// The instance with requests pending for these services.
Instance with_pending_requests(Instance const& instance, std::vector<ServiceName> services);
Instance with_addresses_of(Instance const& other, Instance const& instance);

class Configuration {
public:
    /// Each of an instance's `mirrored_databases` must name one of its databases.
    explicit Configuration(std::vector<InstanceSetup> const& setups);

    [[nodiscard]] InstanceState const& instance(InstanceNumber number) const { return *instances_[number]; }
    /// The instance that `address` means at `from`, even if that instance or the link is down.
    [[nodiscard]] std::optional<InstanceNumber> resolve(InstanceNumber from, Address const& address) const;
    /// The instance that `from` reaches at `address`, or nothing if the address is unreachable.
    [[nodiscard]] std::optional<InstanceNumber> reached(InstanceNumber from, Address const& address) const;
    /// Whether `to` and the link to it are up.
    [[nodiscard]] bool can_reach(InstanceNumber from, InstanceNumber to) const;

    /// The database with that name at that instance, if there is one.
    [[nodiscard]] std::optional<DatabaseNumber> database(Endpoint const& place) const;
    /// All copies of the database, starting with this one, or an Error at `/database`.
    [[nodiscard]] Expected<std::vector<Endpoint>> copies(Endpoint const& place) const;
    /// The database must exist.
    [[nodiscard]] TableNumber table(Endpoint const& place) const { return databases_->tables.at(place); }
    /// The current location of a database that was last seen at `last`. It may have moved or failed over.
    [[nodiscard]] Endpoint const& place(DatabaseNumber number, InstanceNumber last) const;
    /// The instances at which `place` can find the database.
    [[nodiscard]] std::set<InstanceNumber> hosts(DatabaseNumber number) const;
    /// Whether the database is mirrored, and none of its copies is the principal.
    [[nodiscard]] bool lacks_principal(DatabaseNumber number) const;
    /// The database must exist.
    [[nodiscard]] bool lists_service(Endpoint const& place, ServiceName const& service) const;
    [[nodiscard]] std::vector<Database const*> databases_listing(InstanceNumber number,
                                                                 ServiceName const& service) const;
    /// The broker identifier of the database that `place` finds.
    [[nodiscard]] std::optional<BrokerIdentifier> const& identifier(DatabaseNumber number,
                                                                    InstanceNumber last) const;
    [[nodiscard]] Incarnation incarnation(DatabaseNumber number) const;
    /// Whether the instance claims to be the principal for a route with this identifier and service.
    [[nodiscard]] bool claims(InstanceNumber number, std::optional<BrokerIdentifier> const& identifier,
                              ServiceName const& service) const;

    /// Applies the event, unless it changes a route. The JSON pointer of an Error is relative to the event.
    Expected<void> apply(EventKind const& event);

private:
    // The database and table numbers of every copy, and the location of each database's active copy.
    struct Databases {
        std::map<Endpoint, DatabaseNumber> numbers;
        std::map<Endpoint, TableNumber> tables;
        std::vector<Endpoint> places;
        // The instances that can have a mirrored copy of each database.
        std::map<DatabaseNumber, std::set<InstanceNumber>> partners;
    };

    void index_addresses();
    void number_databases();
    void synchronize_mirrors();
    void index_services();
    template <typename Change>
    Expected<void> change(Endpoint const& place, Change const& change);
    template <typename Change>
    Expected<void> change_copy(Endpoint const& place, Change const& change);
    Expected<void> change_role(RoleChanged const& event);
    void take_over(InstanceNumber instance, std::string const& database);
    void follow_remaining_principals(InstanceNumber instance);
    Expected<void> move(DatabaseMoved const& event);
    Expected<void> replace(InstanceNumber number, InstanceState now);

    std::vector<std::shared_ptr<InstanceState const>> instances_;
    std::shared_ptr<Databases const> databases_;
    // Null during construction.
    std::shared_ptr<std::set<std::pair<TableNumber, ServiceName>> const> services_;
    // The instances that can have each address, in order. A listener's address follows the principal.
    std::shared_ptr<std::multimap<Address, InstanceNumber> const> address_owners_;
    std::set<std::pair<InstanceNumber, InstanceNumber>> links_down_;
    std::map<DatabaseNumber, std::size_t> restores_;
};

}  // namespace ssbroute::delivery

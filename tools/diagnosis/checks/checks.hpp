// What the checks of lint share, and the groups in which they stand. Internal to review.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

#include "diagnosis/checks/lint.hpp"
#include "diagnosis/diagnostic.hpp"
#include "diagnosis/estate/router.hpp"
#include "diagnosis/estate/similar_names.hpp"
#include "diagnosis/model/built_in_services.hpp"
#include "model/instance.hpp"
#include "model/message.hpp"
#include "model/outcome_words.hpp"
#include "model/utc_time.hpp"
#include "text/phrases.hpp"

namespace ssbroute::diagnosis {

/// Routes that match together, and what the rules do with a message that matches them.
struct MatchedSet {
    std::span<Route const> set;
    /// For catch-all routes, the message is for an unknown service. The fallback is filled in if any message
    /// that matches the set can reach it.
    Routing routing;
};

/// The routing table of a database, as the checks look at it. Everything is in the order in which a
/// RoutingTable keeps its routes, which is that of service names: to go through a large table in another
/// order takes far longer.
struct Table {
    Server const& owner;
    Database const& database;
    /// The instance without standby replicas and assumed senders, which no dialog reaches.
    Instance const& targets;
    /// All routes, those without service name first.
    std::vector<Route const*> routes;
    /// The places of these in the order in which they were given.
    std::vector<std::uint32_t> given;
    /// The names of the routes, by these places.
    LookAlikes route_names;
    /// Without the expired routes.
    RoutingTable live;
    /// The live routes by service name, each name once.
    std::vector<RoutesOfOneName> names;
    /// Tries dynamic routing last, so that the routes which MATCH-4 shadows are checked too.
    Router router;
    /// Those of `sets()` that some message matches.
    std::vector<MatchedSet> matched;

    Table(Estate const& estate, Server const& of, Database const& whose);

    [[nodiscard]] Instance const& instance() const { return owner.instance; }
    [[nodiscard]] bool is_msdb() const { return &database == &owner.instance.msdb(); }
    /// The live routes with neither service name nor identifier.
    [[nodiscard]] std::span<Route const> last_resort() const { return live.unnamed().without_identifier(); }
    /// The live routes, in a set for each service name and identifier; those without service name last.
    [[nodiscard]] std::vector<std::span<Route const>> sets() const;
    [[nodiscard]] Fault fault(Kind kind, Route const& route) const {
        return {kind, owner.name, database.name, route.name};
    }
    [[nodiscard]] Fault disabled_broker(Database const& of) const {
        return {Kind::broker_disabled, owner.name, of.name};
    }
};

/// A service and where it is.
struct KnownService {
    Server const* instance;
    Database const* database;
    std::string_view name;
};

/// The services of all the instances, whether or not their brokers are enabled.
class KnownServices {
public:
    explicit KnownServices(Estate const& estate);

    [[nodiscard]] bool has(ServiceName const& name) const { return by_name_.contains(name.text()); }
    /// The first whose name is equal to this one when both are folded (similar_names.hpp); nullptr: none is.
    [[nodiscard]] KnownService const* like(std::string_view name) const;
    /// The distinct names, in the order of the instances.
    [[nodiscard]] std::vector<KnownService> const& distinct() const { return distinct_; }

private:
    std::vector<KnownService> distinct_;
    std::unordered_set<std::string_view> by_name_;
    LookAlikes alike_;  // by place in distinct_
};

/// Collects what is found.
class Findings {
public:
    /// About routes of a table, those that it is about first. `severity`: where it is not that of the kind.
    Diagnostic& add(Kind kind, Table const& table, std::vector<Route const*> const& routes, std::string what,
                    std::string advice, std::optional<Severity> severity = std::nullopt);
    /// About a database, or, where `database` is empty, an instance.
    Diagnostic& add(Kind kind, Server const& instance, std::string const& database, std::string what,
                    std::string advice);

    void add(Diagnostic finding) { found_.push_back(std::move(finding)); }

    [[nodiscard]] std::vector<Diagnostic> take() && { return std::move(found_); }

private:
    std::vector<Diagnostic> found_;
};

/// Records that a finding is about a fact, if the doubt is not null. `lint` then reports it as a note.
void depend_on(Diagnostic& finding, Doubt const* doubt);

/// Whether the server may have services that the input does not show.
bool may_have_other_services(Server const& server);
/// Whether the identifier may be that of a database with the service, whose own identifier was not given.
bool may_identify_host(Server const& server, BrokerIdentifier const& identifier, ServiceName const& service);

/// The database that would have this identifier if its broker were enabled; nullptr: there is none.
Database const* disabled_database_with(Instance const& instance, BrokerIdentifier const& identifier);

/// `'A', 'B' and 3 more`.
std::string listed(std::vector<std::string_view> const& names);
std::string listed(std::vector<Route const*> const& routes);
/// "route 'A'", "routes 'A' and 'B'".
std::string routes_listed(std::vector<Route const*> const& routes);
/// The start of a sentence, with the verb that fits: "Route 'A' has", "Routes 'A' and 'B' have".
std::string routes_with_verb(std::vector<Route const*> const& routes, std::string_view singular,
                             std::string_view plural);

/// A name of which `is_taken` says no.
ServiceName unused_name(std::function<bool(ServiceName const&)> const& is_taken);

std::vector<Route const*> pointers(std::span<Route const> routes);
/// `first` and, behind it, `second`.
std::vector<Route const*> joined(std::vector<Route const*> first, std::vector<Route const*> const& second);

// The checks of one table.
void check_definitions(Estate const& estate, Table const& table, Findings& findings);
void check_lifetimes(Table const& table, UtcTime now, LintOptions const& options, Findings& findings);
void check_choices(Estate const& estate, Table const& table, Findings& findings);
void check_dynamic_routing(Table const& table, UtcTime now, Findings& findings);
void check_local_routes(Table const& table, Findings& findings);
void check_names(Table const& table, KnownServices const& services, Findings& findings);
void check_addresses(Table const& table, KnownServices const& services, UtcTime now, Findings& findings);

// The checks of one instance.
void check_instance(Estate const& estate, ServerId id, Findings& findings);
void check_failover(Estate const& estate, ServerId id, Findings& findings);
void check_forwarding(Estate const& estate, Table const& msdb, Findings& findings);

}  // namespace ssbroute::diagnosis

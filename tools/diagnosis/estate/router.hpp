// Runs the rules of src/routing on one routing table, so that no check has to repeat them.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/instance.hpp"
#include "model/utc_time.hpp"
#include "oracle/profile.hpp"
#include "routing/rule.hpp"

namespace ssbroute::diagnosis {

/// The CHOOSE step that had candidates, or CHOOSE-5 if none had.
struct Choice {
    Rule rule = Rule::choose_5;
    /// Identical routes appear once (CHOOSE-0). The implicit route of MATCH-6 does not appear.
    std::span<Route const> candidates = {};
};

/// The steps that one message takes in one table. The spans are valid as long as the Router is.
struct Routing {
    /// The MATCH step that ended the search, and the routes that it found.
    Rule matched_by = Rule::match_7;
    std::span<Route const> matched = {};
    Choice choice = {};
    /// The second choice, if the first was LOCAL and did not find the service (LOCATE-4).
    Choice fallback = {};
    /// A LOCAL route found the service.
    bool is_delivered = false;
    /// A TRANSPORT route found no address in the service name (TRANSPORT-2).
    bool lacks_address = false;

    /// Whether CHOOSE-2 keeps the message on this server.
    [[nodiscard]] bool stays_local() const { return is_delivered && choice.rule == Rule::choose_2; }
    /// The first choice that can send the message to another server.
    [[nodiscard]] Choice const& remote_choice() const;
    /// The candidates of that choice that are not LOCAL.
    [[nodiscard]] std::vector<Route const*> remote_routes() const;
};

/// Starts at MATCH-1, so that the table of a database with a disabled broker can be checked too. Messages are
/// incoming for msdb and outgoing for any other database. Each step reports all of its candidates, so the
/// router follows only the first.
class Router {
public:
    Router(Instance const& instance, Database const& database, RoutingTable routes, UtcTime now,
           Profile const& profile = {});

    [[nodiscard]] Routing route(ServiceName const& service,
                                std::optional<BrokerIdentifier> const& identifier = {}) const;
    /// Routes a message whose conversation specifies the identifier of a database on another server.
    [[nodiscard]] Routing route_with_foreign_identifier(ServiceName const& service) const;

private:
    class Recorder;

    /// The rules' lists end with the decision. Returns the same routes, at one address for equal lists.
    [[nodiscard]] std::span<Route const> keep(std::span<Route const> routes) const;

    Instance instance_;
    Database const* origin_;  // nullptr for msdb
    UtcTime now_;
    Profile profile_;
    RoutingTable routes_;
    /// The lists that the table does not hold in one piece, by the names of their routes.
    mutable std::map<std::vector<std::string>, std::vector<Route>> copies_;
};

}  // namespace ssbroute::diagnosis

// Routes one copy at one instance. The simulator and the judge share this.
#pragma once

#include <optional>
#include <string>

#include "delivery/rules/reading_over_time.hpp"
#include "model/broker_identifier.hpp"
#include "model/outcome.hpp"
#include "model/scenario.hpp"
#include "model/service_name.hpp"
#include "routing/arbiter.hpp"
#include "routing/observer.hpp"
#include "routing/rule.hpp"

namespace ssbroute::delivery {

/// How a decision reached its outcome.
struct Decided {
    /// The message's target service.
    ServiceName service = ServiceName("");
    RuleSet rules = {};
    /// The database whose table decided, and the chosen route with its identifier.
    std::string table = {};
    std::string route = {};
    std::optional<BrokerIdentifier> identifier = std::nullopt;
    /// The identifier that MATCH-3 picked in the sending database, if a route was then chosen.
    std::optional<BrokerIdentifier> picked = std::nullopt;
    /// The identifier that the copy has when it leaves the instance.
    std::optional<BrokerIdentifier> carried = std::nullopt;
};

struct RoutedCopy {
    Outcome outcome;
    Decided decided;
};

/// Runs the routing process, and records the identifier with which the copy leaves.
/// `is_message` is false for an acknowledgement or error, which never takes the identifier of a route.
RoutedCopy route_copy(Scenario const& scenario, bool is_message, ProfileOverTime const& profile,
                      Arbiter& arbiter, Observer& observer);

}  // namespace ssbroute::delivery

// One routing decision, as the walk needs it from the oracle.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/outcome.hpp"
#include "model/scenario.hpp"
#include "oracle/limits.hpp"
#include "oracle/profile.hpp"
#include "routing/rule.hpp"

namespace ssbroute::diagnosis {

/// The result of searching one routing table.
struct TableLookup {
    /// Empty if the decision ended before any table was searched.
    std::string table = {};
    std::optional<Route> route = {};
    /// No route matched by service name.
    bool is_unnamed = false;
};

struct Decision {
    Outcome outcome = Delay{};
    TableLookup lookup = {};
    /// The identifier that the message has at that lookup: the conversation's, or that of the sender's route.
    std::optional<BrokerIdentifier> identifier = {};
    /// The lookup in the sender's table, if its route led back to the same server (LOOP-1).
    std::optional<TableLookup> looped = {};
    Rule last_rule = {};
    /// The outcome depends on the server not having the service.
    bool misses_service = false;
    /// The identifier for which LOCATE-1 found no database.
    std::optional<BrokerIdentifier> unlocated = {};
    /// If the decision stopped at LOCATE-4: a route by which going back would have sent the message.
    std::optional<std::string> fallback_route = {};

    /// SEND-1 gives a message without an identifier that of its route. A forwarder adds none.
    [[nodiscard]] std::optional<BrokerIdentifier> const& identifier_on_leaving() const {
        return !identifier && last_rule == Rule::send_1 ? lookup.route->broker_instance : identifier;
    }
};

/// Every permitted outcome, once for each route and identifier that lead to it.
/// Fails if there are too many.
Expected<std::vector<Decision>> permitted_decisions(Scenario const& scenario, Limits const& limits,
                                                    Profile const& profile = {});

}  // namespace ssbroute::diagnosis

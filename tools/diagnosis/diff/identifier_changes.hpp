// Compares the identifiers that a message takes from its routes, which its outcomes do not show.
#pragma once

#include <set>
#include <vector>

#include "model/outcome.hpp"
#include "model/scenario.hpp"

namespace ssbroute::diagnosis {

/// Both configurations pass a message to the same address, but with different identifiers.
struct CarriedIdentifierChange {
    Outcome outcome;
    /// Empty if the message leaves without an identifier.
    std::set<BrokerIdentifier> first;
    std::set<BrokerIdentifier> second;

    friend bool operator==(CarriedIdentifierChange const&, CarriedIdentifierChange const&) = default;
};

/// The scenarios must have the same message.
std::vector<CarriedIdentifierChange> carried_identifier_changes(Scenario const& first,
                                                                Scenario const& second);

}  // namespace ssbroute::diagnosis

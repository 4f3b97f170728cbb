// The changes between two configurations of a server that can affect routing.
//
// Asking the oracle about every database, service and identifier takes cubic time. These functions rule out
// the messages that no change can affect. They may overestimate: the oracle decides what is a difference.
#pragma once

#include <string_view>
#include <vector>

#include "model/instance.hpp"

namespace ssbroute::diagnosis {

class Changes {
public:
    Changes(Instance first, Instance second);

    /// Whether messages from the database, which both configurations have, may differ for any service.
    [[nodiscard]] bool affect_all_from(std::string_view database) const;
    /// Whether messages to the service may differ for any sender.
    [[nodiscard]] bool affect_all_to(ServiceName const& service) const;
    /// Whether the database's routes for the service may lead to a difference.
    [[nodiscard]] bool affect_routes(std::string_view database, std::string_view service) const;
    /// Whether some identifier is new, is gone, or belongs to another database.
    [[nodiscard]] bool affect_identifiers() const { return affect_identifiers_; }

    /// The identifiers of all databases, grouped by what happened to them. Members of a group are
    /// interchangeable in a message, unless a route names them or their database has the target service.
    [[nodiscard]] std::vector<std::vector<BrokerIdentifier>> const& identifier_groups() const {
        return identifier_groups_;
    }

private:
    [[nodiscard]] bool may_differ(RoutesOfOneName const& before, RoutesOfOneName const& after) const;
    [[nodiscard]] bool may_loop_back(Route const& route) const;

    Instance first_;
    Instance second_;
    std::vector<std::vector<BrokerIdentifier>> identifier_groups_;
    bool affect_identifiers_ = false;
};

}  // namespace ssbroute::diagnosis

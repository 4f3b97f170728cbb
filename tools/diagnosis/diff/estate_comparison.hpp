// The entry point of `diff`: two configurations, each with one or more servers.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "diagnosis/diff/comparison.hpp"
#include "diagnosis/diff/server_changes.hpp"
#include "diagnosis/estate/server.hpp"

namespace ssbroute::diagnosis {

enum class ComparedSide : std::uint8_t { first, second };

/// Server names are empty in `servers` and `assumptions` if each configuration has a single server.
struct EstateComparison {
    struct OfServer {
        std::string name;
        Comparison comparison;
        std::vector<EndpointChange> endpoint_changes = {};
        /// Noun phrases for the parts that a configuration does not give.
        std::vector<std::string> not_compared = {};
        bool has_endpoint = false;

        [[nodiscard]] bool is_same() const { return comparison.is_same() && endpoint_changes.empty(); }
    };
    /// An assumption that may hide or cause a difference.
    struct Caveat {
        ComparedSide side;
        std::string server;
        Doubt assumption;
    };

    std::vector<std::string> servers_only_in_first;
    std::vector<std::string> servers_only_in_second;
    std::vector<OfServer> servers;
    std::vector<Caveat> assumptions;
    /// The identifiers that were not given, each with its database. That is empty if none has it.
    std::map<BrokerIdentifier, std::string> stand_ins;

    [[nodiscard]] bool is_same() const;
};

/// Servers are paired by name, ignoring case. Two single servers are paired whatever their names.
Expected<EstateComparison> compare_estates(std::vector<Server> first, std::vector<Server> second, UtcTime now,
                                           ComparisonOptions const& options);

}  // namespace ssbroute::diagnosis

// The broker identifiers of an estate: which were given, and which databases have them.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "diagnosis/estate/server.hpp"
#include "model/error.hpp"
#include "model/message.hpp"

namespace ssbroute::diagnosis {

enum class IdentifierState : std::uint8_t {
    owned,      ///< a given database is known to have it
    unclaimed,  ///< its value was given, but no database is known to have it
    not_given,  ///< it is that of a given database, and no file gives its value
    replaced,   ///< its value was not given, and no database has it any longer, as after NEW_BROKER
};

class Identifiers {
public:
    /// Adds the identifiers in the databases of a server's instance for the oracle.
    void add(ServerId server, Instance const& routing);

    [[nodiscard]] IdentifierState state_of(BrokerIdentifier const& identifier) const;
    /// Includes disabled databases.
    [[nodiscard]] std::vector<Site> const& owners(BrokerIdentifier const& identifier) const;

private:
    std::unordered_map<std::string, std::vector<Site>> owners_;  // by canonical spelling
};

/// Copies that can be shown to users: they lack the identifiers that were not given.
Message as_given(Message message);
Expected<Instance> as_given(Instance const& instance);

/// The names of the databases whose identifier the input gives.
std::set<std::string, std::less<>> identified_databases(Instance const& instance);

/// The instance with a stand-in for each database that has no identifier, so that a message can name it.
Instance with_all_identifiers(ServerId server, Instance const& instance);

}  // namespace ssbroute::diagnosis

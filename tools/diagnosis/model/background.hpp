// Imported facts about an instance that routing does not use, and the assumptions made about missing input.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/model/facts.hpp"

namespace ssbroute {

/// A kind of fact that the input did not give.
enum class Unknown : std::uint8_t {
    routes,     ///< the routes of a database
    services,   ///< which services the server has
    port,       ///< the port of its Service Broker endpoint
    statement,  ///< whether a statement was executed, or what it did
    host_name,  ///< whether two names mean the same server
    lifetimes,  ///< whether the routes of a database have expired
};

struct UnknownEntry {
    Unknown unknown;
    std::string_view id;
};

inline constexpr std::array unknowns = {
    UnknownEntry{Unknown::routes, "routes-not-given"},
    UnknownEntry{Unknown::services, "services-not-given"},
    UnknownEntry{Unknown::port, "port-not-given"},
    UnknownEntry{Unknown::statement, "statement-not-evaluated"},
    UnknownEntry{Unknown::host_name, "host-name-assumed"},
    UnknownEntry{Unknown::lifetimes, "lifetimes-not-given"},
};

constexpr std::string_view id(Unknown unknown) { return unknowns[static_cast<std::size_t>(unknown)].id; }

constexpr std::optional<Unknown> unknown_with_id(std::string_view wanted) {
    for (auto const& one : unknowns)
        if (one.id == wanted) return one.unknown;
    return std::nullopt;
}

/// An assumption made in place of a fact that the input did not give.
struct Assumption {
    Unknown unknown;
    /// Empty if the assumption is about the whole server.
    std::string database;
    /// For example, "the routes of Sales were not given; assumed: AutoCreatedLocal alone".
    std::string sentence;

    friend bool operator==(Assumption const&, Assumption const&) = default;
};

struct ServiceOfDatabase {
    std::string database;
    std::string service;

    friend bool operator==(ServiceOfDatabase const&, ServiceOfDatabase const&) = default;
};

/// The waiting messages of a database, if a script's NEW_BROKER discards them.
struct DiscardedMessages {
    std::string script;
    std::uint64_t count = 0;
};

struct Background {
    std::vector<Assumption> assumptions = {};
    /// These can only begin conversations. A message is routed to them and then rejected (CREATE SERVICE).
    std::vector<ServiceOfDatabase> services_without_contract = {};
    ServerFacts facts = {};

    friend bool operator==(Background const&, Background const&) = default;
};

}  // namespace ssbroute

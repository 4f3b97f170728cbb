// What was read of an instance beside what routing looks at, and what had to be assumed.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/facts.hpp"

namespace ssbroute {

/// What no source said.
enum class Unknown : std::uint8_t {
    routes,     ///< the routes of a database
    services,   ///< which services the server has
    port,       ///< where its Service Broker endpoint listens
    statement,  ///< whether a statement was executed, or what it did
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
};

constexpr std::string_view id(Unknown unknown) { return unknowns[static_cast<std::size_t>(unknown)].id; }

constexpr std::optional<Unknown> unknown_with_id(std::string_view wanted) {
    for (auto const& one : unknowns)
        if (one.id == wanted) return one.unknown;
    return std::nullopt;
}

/// Something that was assumed because no source said it.
struct Assumption {
    Unknown unknown;
    /// Empty: it is about the server as a whole.
    std::string database;
    /// "the routes of Sales were not given; assumed: AutoCreatedLocal alone".
    std::string sentence;

    friend bool operator==(Assumption const&, Assumption const&) = default;
};

/// A service of a database, by its names.
struct ServiceOfDatabase {
    std::string database;
    std::string service;

    friend bool operator==(ServiceOfDatabase const&, ServiceOfDatabase const&) = default;
};

struct Background {
    std::vector<Assumption> assumptions = {};
    /// They can begin conversations; messages reach them, and are refused there (CREATE SERVICE).
    std::vector<ServiceOfDatabase> services_without_contract = {};
    ServerFacts facts = {};

    friend bool operator==(Background const&, Background const&) = default;
};

}  // namespace ssbroute

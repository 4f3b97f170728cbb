// sys.routes of one database.
#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "error.hpp"
#include "route.hpp"

namespace ssbroute {

/// A view of the routes of a RoutingTable that have one service name, or none. A set is the routes with one
/// identifier, or with none. Within a set, identical routes are adjacent.
class RoutesOfOneName {
public:
    RoutesOfOneName() = default;
    explicit RoutesOfOneName(std::span<std::span<Route const> const> sets) : sets_(sets) {}

    [[nodiscard]] bool empty() const { return sets_.empty(); }
    [[nodiscard]] std::span<Route const> all() const;
    [[nodiscard]] std::span<Route const> without_identifier() const;
    [[nodiscard]] std::span<Route const> with_identifier(BrokerIdentifier const& identifier) const;
    /// The sets that have an identifier.
    [[nodiscard]] std::span<std::span<Route const> const> by_identifier() const;
    /// All sets, starting with the one that has no identifier. No set is empty.
    [[nodiscard]] std::span<std::span<Route const> const> sets() const { return sets_; }

private:
    std::span<std::span<Route const> const> sets_;
};

/// An immutable routing table, indexed by service name. Copies share their routes.
class RoutingTable {
public:
    /// No route.
    RoutingTable() : RoutingTable(std::vector<Route>{}) {}

    /// DEFINE-11. Route names must be unique within a database.
    ///
    /// The table with these routes; an Error at `/N/name` if route N has the name of an earlier one.
    static Expected<RoutingTable> create(std::vector<Route> routes);

    [[nodiscard]] std::size_t size() const;
    /// The routes in the order in which they were given.
    [[nodiscard]] std::vector<Route const*> as_given() const;

    /// The routes with this service name.
    [[nodiscard]] RoutesOfOneName named(std::string_view service_name) const;
    /// The routes without a service name.
    [[nodiscard]] RoutesOfOneName unnamed() const;
    /// The routes that have a lifetime, the earliest first.
    [[nodiscard]] std::span<Route const* const> by_lifetime() const;

    /// For routes whose names are known to be unique, such as a part of another table.
    explicit RoutingTable(std::vector<Route> routes);

private:
    struct Index;
    std::shared_ptr<Index const> index_;
};

}  // namespace ssbroute

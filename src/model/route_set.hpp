// Routes among which one is chosen.
#pragma once

#include <cstddef>
#include <cstdint>
#include <forward_list>
#include <span>
#include <vector>

#include "route.hpp"

namespace ssbroute {

/// Whether two routes are one for choosing (CHOOSE-0): equal in identifier, service name and network address.
bool are_identical(Route const& a, Route const& b);

/// Routes that match together, and those of them that each step of choosing looks at. A view: it owns no
/// route, and what it looks at must outlive it.
///
/// Of identical routes that are equal in mirror address, too, all lists but `all` hold one.
class RouteSet {
public:
    /// No route.
    RouteSet() = default;

    [[nodiscard]] bool empty() const { return all_.empty(); }
    /// Every route of the set.
    [[nodiscard]] std::span<Route const> all() const { return all_; }
    /// One for each that is not identical or has another mirror address; identical ones stand side by side.
    [[nodiscard]] std::span<Route const> distinct() const { return distinct_; }
    /// Those with a mirror address, whatever their network address.
    [[nodiscard]] std::span<Route const> mirrored() const { return mirrored_; }
    /// Those with the address LOCAL and no mirror address.
    [[nodiscard]] std::span<Route const> local() const { return local_; }
    /// Those with a network address and no mirror address.
    [[nodiscard]] std::span<Route const> network() const { return network_; }
    /// Those with the address TRANSPORT and no mirror address.
    [[nodiscard]] std::span<Route const> transport() const { return transport_; }

    /// Some of the routes are identical.
    [[nodiscard]] bool has_identical() const {
        return distinct_.size() != all_.size() || identical_differ_in_mirror_address_;
    }
    /// Some identical routes differ in mirror address.
    [[nodiscard]] bool identical_differ_in_mirror_address() const {
        return identical_differ_in_mirror_address_;
    }
    /// Every route with a mirror address is identical to one without.
    [[nodiscard]] bool every_mirrored_has_an_unmirrored_twin() const;

    /// The same without the routes whose address is LOCAL, mirrored or not.
    [[nodiscard]] RouteSet without_local() const {
        return without_local_ != nullptr ? *without_local_ : *this;
    }
    /// The same without the routes that have a mirror address.
    [[nodiscard]] RouteSet without_mirrored() const {
        return without_mirrored_ != nullptr ? *without_mirrored_ : *this;
    }

private:
    friend class ArrangedRoutes;

    std::span<Route const> all_;
    std::span<Route const> distinct_;
    std::span<Route const> mirrored_;
    std::span<Route const> local_;
    std::span<Route const> network_;
    std::span<Route const> transport_;
    bool identical_differ_in_mirror_address_ = false;
    RouteSet const* without_local_ = nullptr;     // nullptr: there is none
    RouteSet const* without_mirrored_ = nullptr;  // nullptr: there is none
};

/// Owns routes and the RouteSets that look at them.
class ArrangedRoutes {
public:
    /// Where one RouteSet begins and ends.
    struct Run {
        std::size_t begin;
        std::size_t end;
    };

    /// Makes a RouteSet of `routes[run.begin, run.end)` for each of `runs`. Run by run, the runs are all of
    /// `routes`.
    ArrangedRoutes(std::vector<Route> routes, std::span<Run const> runs);
    /// All of `routes` as one RouteSet.
    explicit ArrangedRoutes(std::vector<Route> routes);

    ArrangedRoutes(ArrangedRoutes&&) = default;
    ArrangedRoutes& operator=(ArrangedRoutes&&) = default;
    ArrangedRoutes(ArrangedRoutes const&) = delete;  // the sets look at this very storage
    ArrangedRoutes& operator=(ArrangedRoutes const&) = delete;
    ~ArrangedRoutes() = default;

    /// The routes, run by run.
    [[nodiscard]] std::span<Route const> routes() const { return routes_; }
    /// Where in the constructor's `routes` each of `routes()` stood.
    [[nodiscard]] std::span<std::uint32_t const> origins() const { return origins_; }
    /// One for each run, in the order of the runs.
    [[nodiscard]] std::span<RouteSet const> sets() const { return sets_; }

private:
    RouteSet set_of(std::span<Route const> routes);
    template <typename Predicate>
    std::span<Route const> filter(std::span<Route const> routes, Predicate wanted);

    std::vector<Route> routes_;
    std::vector<std::uint32_t> origins_;
    std::vector<RouteSet> sets_;
    std::forward_list<std::vector<Route>> filtered_;
    std::forward_list<RouteSet> rests_;
};

}  // namespace ssbroute

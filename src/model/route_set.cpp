#include "model/route_set.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <iterator>
#include <numeric>
#include <string_view>
#include <tuple>
#include <utility>

namespace ssbroute {
namespace {

auto identity(Route const& route) {
    return std::tie(route.address, route.broker_instance, route.remote_service_name);
}

// Identical routes stand together, those without mirror address first. Of those that differ in spelling only
// the one that sorts first is first.
bool stands_before(Route const& a, Route const& b) {
    if (!are_identical(a, b)) return identity(a) < identity(b);
    if (a.mirror_address != b.mirror_address) return a.mirror_address < b.mirror_address;
    auto const spelling = [](Route const& route) {
        auto const& mirror = route.mirror_address;
        return std::tuple<std::string_view, std::string_view, std::string_view>(
            route.address.text(), mirror ? std::string_view(mirror->text()) : std::string_view(), route.name);
    };
    return spelling(a) < spelling(b);
}

bool is_mirrored(Route const& route) { return route.mirror_address.has_value(); }

}  // namespace

bool are_identical(Route const& a, Route const& b) { return identity(a) == identity(b); }

bool RouteSet::every_mirrored_has_an_unmirrored_twin() const {
    auto const begins_with_a_mirrored_one = [](Route const& before, Route const& route) {
        return !are_identical(before, route) && is_mirrored(route);
    };
    if (distinct_.empty()) return true;
    return !is_mirrored(distinct_.front()) &&
           std::adjacent_find(distinct_.begin(), distinct_.end(), begins_with_a_mirrored_one) ==
               distinct_.end();
}

ArrangedRoutes::ArrangedRoutes(std::vector<Route> routes, std::span<Run const> runs)
    : origins_(routes.size()) {
    std::iota(origins_.begin(), origins_.end(), 0U);
    for (auto const& run : runs)
        std::sort(origins_.begin() + static_cast<std::ptrdiff_t>(run.begin),
                  origins_.begin() + static_cast<std::ptrdiff_t>(run.end),
                  [&](std::uint32_t i, std::uint32_t j) { return stands_before(routes[i], routes[j]); });

    routes_.reserve(routes.size());
    for (auto const i : origins_) routes_.push_back(std::move(routes[i]));
    sets_.reserve(runs.size());
    for (auto const& run : runs)
        sets_.push_back(set_of(std::span(routes_).subspan(run.begin, run.end - run.begin)));
}

ArrangedRoutes::ArrangedRoutes(std::vector<Route> routes) {
    std::array const all{Run{0, routes.size()}};
    *this = ArrangedRoutes(std::move(routes), all);
}

RouteSet ArrangedRoutes::set_of(std::span<Route const> routes) {
    auto const is_local = [](Route const& route) { return route.address.is_local(); };
    auto const differ_in_mirror_address = [](Route const& a, Route const& b) {
        return are_identical(a, b) && a.mirror_address != b.mirror_address;
    };
    auto const repeats_the_one_before = [&](Route const& route) {
        return &route != &routes.front() && are_identical(route, *std::prev(&route)) &&
               route.mirror_address == std::prev(&route)->mirror_address;
    };

    RouteSet set;
    set.all_ = routes;
    set.distinct_ = filter(routes, std::not_fn(repeats_the_one_before));
    set.mirrored_ = filter(set.distinct_, is_mirrored);
    auto const unmirrored = filter(set.distinct_, std::not_fn(is_mirrored));
    set.local_ = filter(unmirrored, is_local);
    set.network_ = filter(unmirrored, [](Route const& route) { return route.address.is_network(); });
    set.transport_ = filter(unmirrored, [](Route const& route) { return route.address.is_transport(); });
    set.identical_differ_in_mirror_address_ =
        std::adjacent_find(routes.begin(), routes.end(), differ_in_mirror_address) != routes.end();

    if (std::any_of(routes.begin(), routes.end(), is_local))
        set.without_local_ = &rests_.emplace_front(set_of(filter(routes, std::not_fn(is_local))));
    if (std::any_of(routes.begin(), routes.end(), is_mirrored))
        set.without_mirrored_ = &rests_.emplace_front(set_of(filter(routes, std::not_fn(is_mirrored))));
    return set;
}

// Those of `routes` that are wanted, copied where they do not stand together already.
template <typename Predicate>
std::span<Route const> ArrangedRoutes::filter(std::span<Route const> routes, Predicate wanted) {
    auto const first = std::find_if(routes.begin(), routes.end(), wanted);
    auto const count = std::count_if(first, routes.end(), wanted);
    if (count == 0) return {};
    if (std::all_of(first, first + count, wanted)) return {&*first, static_cast<std::size_t>(count)};
    std::vector<Route> found;
    found.reserve(static_cast<std::size_t>(count));
    std::copy_if(first, routes.end(), std::back_inserter(found), wanted);
    return filtered_.emplace_front(std::move(found));
}

}  // namespace ssbroute

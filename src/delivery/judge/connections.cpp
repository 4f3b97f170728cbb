#include "delivery/judge/connections.hpp"

#include <algorithm>

namespace ssbroute::delivery::judge {
namespace {

// The views within the network timeout. One is enough if only routes change in that time.
std::vector<NetworkView> connection_views(Chronology const& time, UtcTime at) {
    auto views = time.views_within_timeout(at);
    if (views.size() > 1 && &time.network(views.front()) == &time.network(views.back()))
        return {views.front()};
    return views;
}

}  // namespace

bool may_lose_in_flight(Chronology const& time, InstanceNumber from, InstanceNumber to, NetworkView left) {
    auto const views = time.views(left.now, left.version);
    return std::any_of(views.begin(), views.end(), [&](NetworkView view) {
        auto const& network = time.network(view);
        return network.instance(from).reach == Reach::down || !network.can_reach(from, to);
    });
}

bool may_time_out(Chronology const& time, InstanceNumber from, Address const& address, UtcTime at) {
    auto const views = connection_views(time, at);
    return std::any_of(views.begin(), views.end(),
                       [&](NetworkView view) { return !time.network(view).reached(from, address); });
}

std::optional<NetworkView> view_before_failure(Chronology const& time, InstanceNumber from,
                                               Address const& address, UtcTime at) {
    auto const views = connection_views(time, at);
    auto const found =
        std::adjacent_find(views.begin(), views.end(), [&](NetworkView before, NetworkView after) {
            auto const to = time.network(before).reached(from, address);
            return to && before.version < after.version && !time.network(after).can_reach(from, *to);
        });
    return found == views.end() ? std::nullopt : std::optional(*found);
}

}  // namespace ssbroute::delivery::judge

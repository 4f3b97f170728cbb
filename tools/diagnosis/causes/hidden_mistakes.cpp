#include "diagnosis/causes/hidden_mistakes.hpp"

#include <fmt/format.h>
#include <map>
#include <utility>

#include "diagnosis/causes/cause.hpp"
#include "diagnosis/walk/walk.hpp"

namespace ssbroute::diagnosis {
namespace {

bool is_network_catch_all(Route const& route) {
    return !route.remote_service_name && !route.broker_instance && route.address.is_network();
}

Route const* catch_all_taken(Decision const& decision) {
    if (decision.looped && is_network_catch_all(*decision.looped->route)) return &*decision.looped->route;
    auto const& route = decision.lookup.route;
    return route && is_network_catch_all(*route) ? &*route : nullptr;
}

// A catch-all route exists so that a service elsewhere needs no route of its own. Without it, a forwarder
// can also look like a dead end, and the route to it like a wrong address.
bool is_mere_absence(TripHop const& at, Kind cause) {
    return cause == Kind::route_missing || cause == Kind::route_in_another_database ||
           cause == Kind::service_missing || cause == Kind::route_with_wrong_address ||
           (cause == Kind::message_to_another_identifier && at.estate.sites_with(at.service()).empty());
}

}  // namespace

std::optional<Estate> without_network_catch_alls(Estate const& estate) {
    auto const is_removed = [&](Route const* one) {
        return is_network_catch_all(*one) && estate.is_live(*one);
    };
    auto const has_one = [&](Database const& one) { return any_of(one.routes.as_given(), is_removed); };
    std::map<ServerId, Server> changed;
    for (ServerId id = 0; id < estate.size(); ++id) {
        if (!any_of(estate.routing(id).databases(), has_one)) continue;
        auto& server = changed.emplace(id, estate.server(id)).first->second;
        auto parts = parts_of(server.instance);
        for (auto& database : parts.databases) {
            std::vector<Route> kept;
            for (auto const* route : database.routes.as_given())
                if (!is_removed(route)) kept.push_back(*route);
            database.routes = RoutingTable(std::move(kept));
        }
        server.instance = *Instance::create(std::move(parts));
    }
    return changed.empty() ? std::nullopt : std::optional(estate.with(std::move(changed)));
}

std::vector<Diagnostic> hidden_mistakes(Estate const& without, Conversation const& conversation,
                                        RoundTrip const& trip, Limits const& limits) {
    std::vector<Diagnostic> found;
    for (auto const& walk : trip.walks)
        for (auto const& hop : walk.hops) {
            auto const* route = catch_all_taken(hop.decision);
            if (route == nullptr || hop.doubt(Effect::uncertain) != nullptr) continue;
            auto const blocked = decided_again(without, walk, hop, limits);
            if (blocked.ending != Ending::not_routed) continue;
            TripHop const at{without, conversation, trip, walk, blocked};
            auto cause = cause_of(at);
            if (is_mere_absence(at, cause.kind)) continue;
            cause.severity = Severity::warning;
            cause.fix.reset();
            cause.notes.push_back(fmt::format("The message takes the catch-all route {} to {} instead.",
                                              route->name, route->address.text()));
            found.push_back(std::move(cause));
        }
    return found;
}

}  // namespace ssbroute::diagnosis

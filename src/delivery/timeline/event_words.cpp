#include "delivery/timeline/event_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <vector>

#include "model/match.hpp"

namespace ssbroute::delivery {
namespace {

std::string role_in_words(InstanceSetup const& setup, RoleChanged const& event) {
    std::vector<std::string> databases;
    if (event.database)
        databases = {*event.database};
    else
        for (auto const& one : setup.mirrored_databases) databases.push_back(one.name);
    auto const of = databases.empty() ? std::string() : fmt::format(" of {}", fmt::join(databases, ", "));
    return fmt::format("{} is the {}{} now", setup.name,
                       event.role == MirrorRole::principal ? "principal" : "mirror", of);
}

}  // namespace

std::string change_in_words(Timeline const& timeline, EventKind const& event) {
    auto const name = [&](InstanceNumber number) -> std::string const& {
        return timeline.instances()[number].name;
    };
    auto const place = [&](Endpoint const& one) { return one.database + " at " + name(one.instance); };
    return std::visit(
        Match{[&](RouteCreated const& one) {
                  return fmt::format("route {} to {} is created in {}", one.route.name,
                                     one.route.address.text(), place(one.table));
              },
              [&](RouteAltered const& one) {
                  return fmt::format("route {} of {} leads to {} now", one.route.name, place(one.table),
                                     one.route.address.text());
              },
              [&](RouteDropped const& one) {
                  return fmt::format("route {} is dropped from {}", one.route, place(one.table));
              },
              [&](RequestEnded const& one) {
                  return fmt::format("the request for a route to {} ends at {}", one.service.text(),
                                     name(one.instance));
              },
              [&](InstanceReach const& one) {
                  return fmt::format("{} is {}", name(one.instance), one.reach == Reach::up ? "up" : "down");
              },
              [&](LinkReach const& one) {
                  return fmt::format("the link between {} and {} is {}", name(one.one), name(one.other),
                                     one.reach == Reach::up ? "up" : "down");
              },
              [&](RoleChanged const& one) { return role_in_words(timeline.instances()[one.instance], one); },
              [&](BrokerChanged const& one) {
                  return fmt::format("the broker of {} is {}", place(one.database),
                                     one.broker == Broker::enabled ? "enabled" : "disabled");
              },
              [&](IdentifierChanged const& one) {
                  return fmt::format("{} has a new identifier, {}", place(one.database),
                                     one.identifier.text());
              },
              [&](DatabaseMoved const& one) {
                  return fmt::format("{} moves to {}", place(one.database), name(one.to));
              },
              [](auto const&) { return std::string(); }},
        event);
}

}  // namespace ssbroute::delivery

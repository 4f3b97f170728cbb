#include "diagnosis/checks/return_route_checks.hpp"

#include <fmt/format.h>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "diagnosis/checks/checks.hpp"
#include "diagnosis/estate/copies.hpp"
#include "diagnosis/fixes/link_rule.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/walk/walk.hpp"

namespace ssbroute::diagnosis {
namespace {

// The databases on other servers that a sender's routes reach, each with one of the services that it reaches.
using RemoteTargets = std::map<Site, ServiceName>;

bool has_route_for(Estate const& estate, Site const& table, ServiceName const& service) {
    return !estate.database(table).routes.named(service.text()).empty();
}

// Such a service has a known purpose, so nothing suggests that it begins dialogs too.
bool is_known_target(Estate const& estate, ServiceName const& service) {
    return estate.index().conversations_to.contains(service.text());
}

// A target with other services answers the service, so the service presumably talks only to that one.
bool belongs_to_another_link(Estate const& estate, RemoteTargets const& targets, ServiceName const& reached,
                             ServiceName const& service) {
    return any_of(values_of(estate.index().tables, service.text()), [&](Site const& table) {
        return targets.contains(table) && !has_service(estate.database(table), reached);
    });
}

// A catch-all route or dynamic routing can still answer a service that has no route of its own.
bool is_return_blocked(Estate const& estate, Site const& sender, Site const& target,
                       ServiceName const& service) {
    Message const reply{target.database, SentBy::target, service,
                        estate.database(sender).service_broker_guid};
    return walk_from(estate, target.server, {reply, sender}).is_blocked();
}

// The services that the known conversations of each database come from. Their return routes are checked
// anyway.
std::map<Site, std::set<ServiceName>> known_sending_services(Estate const& estate) {
    std::map<Site, std::set<ServiceName>> found;
    for (auto const& one : estate.index().conversations)
        if (one.from_service) found[origin_of(one)].insert(*one.from_service);
    return found;
}

Diagnostic partial_routes_note(Estate const& estate, Site const& sender, Site const& target,
                               std::vector<std::string_view> const& unrouted) {
    auto const& server = estate.server(target.server);
    return {
        .kind = Kind::partial_return_routes,
        .server = server.name,
        .database = target.database,
        .message = fmt::format("Database {} has return routes for only some services of {}. Dialogs from {} "
                               "would get no acknowledgement.",
                               target.database, site_name(estate, sender), listed(unrouted)),
        .advice = std::string(entry(Kind::partial_return_routes).remedy),
        .place = server.place_of(target.database)};
}

}  // namespace

std::vector<Diagnostic> partial_return_routes(Estate const& estate, std::vector<Probe> const& probes) {
    std::map<Site, RemoteTargets> links;
    for (auto const& probe : probes)
        if (auto const sender = origin_of(probe.conversation); sender.database != "msdb")
            for (auto const& target : probe.targets)
                if (target.server != sender.server)
                    links[sender].emplace(target, probe.conversation.message.to_service_name);

    auto const known = known_sending_services(estate);
    std::vector<Diagnostic> notes;
    for (auto const& [sender, targets] : links) {
        auto const services = user_services(estate.database(sender));
        auto const& checked = values_of(known, sender);
        for (auto const& [target, reached] : targets) {
            bool has_return_route = false;
            std::vector<std::string_view> unrouted;
            for (auto const* service : services) {
                if (has_route_for(estate, target, *service))
                    has_return_route = true;
                else if (!checked.contains(*service) && !is_known_target(estate, *service) &&
                         !belongs_to_another_link(estate, targets, reached, *service))
                    unrouted.emplace_back(service->text());
            }
            if (has_return_route && !unrouted.empty() &&
                is_return_blocked(estate, sender, target, ServiceName(std::string(unrouted.front()))))
                notes.push_back(partial_routes_note(estate, sender, target, unrouted));
        }
    }
    return notes;
}

}  // namespace ssbroute::diagnosis

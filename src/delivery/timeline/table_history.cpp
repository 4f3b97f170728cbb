#include "delivery/timeline/table_history.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>
#include <variant>

namespace ssbroute::delivery {
namespace {

tl::unexpected<Error> no_such_route(std::string where, std::string const& name) {
    return tl::unexpected(Error{
        std::move(where), fmt::format("expected a route of the table at that time, found \"{}\"", name)});
}

}  // namespace

Endpoint const* changed_table(EventKind const& event) {
    if (auto const* created = std::get_if<RouteCreated>(&event)) return &created->table;
    if (auto const* altered = std::get_if<RouteAltered>(&event)) return &altered->table;
    if (auto const* dropped = std::get_if<RouteDropped>(&event)) return &dropped->table;
    return nullptr;
}

TableHistory::TableHistory(RoutingTable const& initial) {
    for (auto const* route : initial.as_given()) add(*route, 0);
    revise_first_to_expire(0);
}

Expected<void> TableHistory::apply(EventKind const& event, std::size_t version) {
    if (auto const* created = std::get_if<RouteCreated>(&event)) {
        if (by_name_.contains(created->route.name))
            return tl::unexpected(Error{"/route/name", "a route with this name already exists at that time"});
        add(created->route, version);
    } else if (auto const* altered = std::get_if<RouteAltered>(&event)) {
        if (!remove(altered->route.name, version)) return no_such_route("/route/name", altered->route.name);
        add(altered->route, version);
    } else if (auto const* dropped = std::get_if<RouteDropped>(&event)) {
        if (!remove(dropped->route, version)) return no_such_route("/name", dropped->route);
    }
    revise_first_to_expire(version);
    return {};
}

void TableHistory::add(Route const& route, std::size_t version) {
    auto const row = rows_.size();
    rows_.push_back({route});
    by_name_.emplace(route.name, row);
    if (route.lifetime) by_lifetime_.emplace(*route.lifetime, row);
    auto& groups = by_service_[route.remote_service_name];
    for (auto* group : {&groups.all, &groups.by_identifier[route.broker_instance]}) {
        group->members.push_back(row);
        ++group->current_size;
        revise(*group, version);
    }
}

bool TableHistory::remove(std::string const& name, std::size_t version) {
    auto const named = by_name_.extract(name);
    if (!named) return false;
    auto& [route, removed] = rows_[named.mapped()];
    removed = version;
    if (route.lifetime) by_lifetime_.erase({*route.lifetime, named.mapped()});
    auto& groups = by_service_[route.remote_service_name];
    for (auto* group : {&groups.all, &groups.by_identifier[route.broker_instance]}) {
        --group->current_size;
        revise(*group, version);
    }
    return true;
}

// Once most rows of the range are removed, the rest start a new range. A lookup therefore scans at most twice
// as many rows as it finds.
void TableHistory::revise(Group& group, std::size_t version) const {
    auto begin = group.revisions.back().begin;
    if (auto const end = group.members.size(); end - begin > 2 * group.current_size)
        for (; begin < end; ++begin)
            if (auto const row = group.members[begin]; !rows_[row].removed) group.members.push_back(row);
    group.revisions.push_back({version, begin, group.members.size()});
}

void TableHistory::revise_first_to_expire(std::size_t version) {
    auto& members = first_to_expire_.members;
    auto const latest = first_to_expire_.revisions.back();
    auto const before = latest.begin < latest.end ? std::optional(members.back()) : std::nullopt;
    auto const now = by_lifetime_.empty() ? std::nullopt : std::optional(by_lifetime_.begin()->second);
    if (now == before) return;
    if (now) members.push_back(*now);
    first_to_expire_.revisions.push_back({version, latest.end, members.size()});
}

TableHistory::Revision TableHistory::Group::at(std::size_t version) const {
    return *std::prev(std::partition_point(revisions.begin(), revisions.end(),
                                           [&](Revision const& one) { return one.version <= version; }));
}

template <typename Visit>
void TableHistory::visit_groups(ServiceName const& service, std::optional<BrokerIdentifier> const& identifier,
                                Visit const& visit) const {
    auto const visit_service = [&](auto const& name, std::optional<BrokerIdentifier> const& wanted) {
        auto const found = by_service_.find(name);
        if (found == by_service_.end()) return;
        auto const& groups = found->second.by_identifier;
        if (!wanted) return visit(found->second.all);
        for (auto const group : {groups.find(std::nullopt), groups.find(wanted)})
            if (group != groups.end()) visit(group->second);
    };
    static ServiceName const dynamic_routing(dynamic_routing_service);
    visit_service(service, identifier);
    visit_service(std::nullopt, identifier);
    visit_service(dynamic_routing, std::nullopt);
    visit(first_to_expire_);
}

RoutingTable TableHistory::excerpt(Message const& message, std::size_t version) const {
    std::set<std::size_t> rows;
    visit_groups(message.to_service_name, message.to_broker_instance, [&](Group const& group) {
        auto const revision = group.at(version);
        for (auto i = revision.begin; i < revision.end; ++i)
            if (auto const& removed = rows_[group.members[i]].removed; !removed || version < *removed)
                rows.insert(group.members[i]);
    });
    std::vector<Route> routes;
    routes.reserve(rows.size());
    for (auto const row : rows) routes.push_back(rows_[row].route);
    return RoutingTable(std::move(routes));
}

std::size_t TableHistory::last_change(ServiceName const& service,
                                      std::optional<BrokerIdentifier> const& identifier,
                                      std::size_t version) const {
    std::size_t last = 0;
    visit_groups(service, identifier,
                 [&](Group const& group) { last = std::max(last, group.at(version).version); });
    return last;
}

}  // namespace ssbroute::delivery

#include "diagnosis/checks/checks.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <variant>

#include "diagnosis/lookup.hpp"
#include "model/ascii.hpp"
#include "routing/routes_in_scope.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::diagnosis {
namespace {

// More names than that are counted.
constexpr std::size_t most_names = 6;

RoutingTable without_expired(RoutingTable const& table, UtcTime now) {
    Expiry const expiry{now};
    auto const with_lifetime = table.by_lifetime();
    bool const some_expired = !with_lifetime.empty() && expiry.removes(*with_lifetime.front());
    if (!some_expired) return table;

    std::vector<Route> live;
    for (auto const* route : table.as_given())
        if (!expiry.removes(*route)) live.push_back(*route);
    return RoutingTable(std::move(live));
}

// The places of the routes in the order in which the table keeps them.
std::vector<std::uint32_t> kept_order(std::vector<Route const*> const& as_given) {
    std::vector<std::pair<Route const*, std::uint32_t>> placed;
    placed.reserve(as_given.size());
    for (auto const* route : as_given) placed.emplace_back(route, static_cast<std::uint32_t>(placed.size()));
    std::sort(placed.begin(), placed.end(),
              [](auto const& a, auto const& b) { return std::less<>()(a.first, b.first); });
    std::vector<std::uint32_t> order;
    order.reserve(placed.size());
    for (auto const& one : placed) order.push_back(one.second);
    return order;
}

std::vector<Route const*> in_order(std::vector<Route const*> const& as_given,
                                   std::vector<std::uint32_t> const& order) {
    std::vector<Route const*> routes;
    routes.reserve(order.size());
    for (auto const place : order) routes.push_back(as_given[place]);
    return routes;
}

// Routes of one name stand side by side.
std::vector<RoutesOfOneName> by_name(RoutingTable const& table, std::vector<Route const*> const& routes) {
    std::vector<RoutesOfOneName> result;
    std::optional<std::string_view> last;
    for (auto const* route : routes) {
        auto const& name = route->remote_service_name;
        if (!name || name->text() == last) continue;
        last = name->text();
        // Of expired routes there may be nothing left.
        if (auto const live = table.named(*last); !live.empty()) result.push_back(live);
    }
    return result;
}

Profile dynamic_routing_last() {
    Profile profile;
    profile.prefer(Reading::dynamic_routing_order,
                   static_cast<AnswerNumber>(DynamicRoutingOrder::when_nothing_matches));
    return profile;
}

// Routes one message for each set, with the set's own service name and identifier.
std::vector<MatchedSet> matched_sets(Table const& table) {
    auto const unknown = unused_name([&](ServiceName const& name) {
        return !table.live.named(name.text()).empty() ||
               !table.instance().databases_with_service(name).empty();
    });
    std::vector<MatchedSet> result;
    for (auto const& set : table.sets()) {
        Route const& first = set.front();
        if (!first.remote_service_name && first.broker_instance) continue;  // no step matches these
        auto const& service = first.remote_service_name ? *first.remote_service_name : unknown;
        auto routing = table.router.route(service, first.broker_instance);
        if (routing.matched.data() != &first) continue;
        if (routing.is_delivered && !first.broker_instance)
            routing.fallback = table.router.route_with_foreign_identifier(service).fallback;
        result.push_back({set, routing});
    }
    return result;
}

}  // namespace

Table::Table(Estate const& estate, Server const& of, Database const& whose)
    : owner(of),
      database(whose),
      targets(estate.targets(estate.index().servers.at(of.name))),
      live(without_expired(whose.routes, estate.now())),
      router(of.instance, whose, live, estate.now(), dynamic_routing_last()) {
    auto const as_given = database.routes.as_given();
    given = kept_order(as_given);
    routes = in_order(as_given, given);
    std::vector<LookAlikes::Numbered> numbered;
    numbered.reserve(routes.size());
    for (auto const* route : routes) numbered.push_back({route->name, given[numbered.size()]});
    route_names = LookAlikes(std::move(numbered));
    names = by_name(live, routes);
    matched = matched_sets(*this);
}

std::vector<std::span<Route const>> Table::sets() const {
    std::vector<std::span<Route const>> result;
    for (auto const& name : names) result.insert(result.end(), name.sets().begin(), name.sets().end());
    auto const unnamed = live.unnamed().sets();
    result.insert(result.end(), unnamed.begin(), unnamed.end());
    return result;
}

KnownServices::KnownServices(Estate const& estate) {
    distinct_.reserve(estate.index().services.size());
    by_name_.reserve(estate.index().services.size());
    for (ServerId id = 0; id < estate.size(); ++id)
        for (auto const& database : estate.server(id).instance.databases())
            for (auto const& service : database.services)
                if (by_name_.insert(service.text()).second)
                    distinct_.push_back({&estate.server(id), &database, service.text()});

    std::vector<LookAlikes::Numbered> numbered;
    numbered.reserve(distinct_.size());
    for (auto const& service : distinct_)
        numbered.push_back({service.name, static_cast<std::uint32_t>(numbered.size())});
    alike_ = LookAlikes(std::move(numbered));
}

KnownService const* KnownServices::like(std::string_view name) const {
    auto const place = alike_.like(name);
    return place ? &distinct_[*place] : nullptr;
}

Diagnostic& Findings::add(Kind kind, Table const& table, std::vector<Route const*> const& routes,
                          std::string what, std::string advice, std::optional<Severity> severity) {
    auto& finding = add(kind, table.owner, table.database.name, std::move(what), std::move(advice));
    if (severity) finding.severity = *severity;
    // A doubt about all routes does not count, so that unknown dynamic SQL does not hide a faulty definition.
    auto const& doubts = table.owner.facts(table.database.name).doubts;
    for (auto const* route : routes) {
        finding.routes.push_back(route->name);
        depend_on(finding, doubts.find(Object::route, ascii::lower(route->name)));
    }
    if (routes.empty()) return finding;
    finding.route_column = entry(kind).route_column;
    finding.place = table.owner.place_of(table.database.name, routes.front()->name);
    return finding;
}

Diagnostic& Findings::add(Kind kind, Server const& instance, std::string const& database, std::string what,
                          std::string advice) {
    found_.push_back({kind,
                      entry(kind).severity,
                      instance.name,
                      database,
                      {},
                      std::move(what),
                      std::move(advice),
                      instance.place_of(database)});
    return found_.back();
}

void depend_on(Diagnostic& finding, Doubt const* doubt) {
    if (doubt != nullptr && doubt->effect() == Effect::uncertain &&
        !any_of(finding.assumptions, std::mem_fn(&Doubt::is_about_statement)))
        finding.assumptions.push_back(doubt->in(finding.server, finding.database));
}

bool may_have_other_services(Server const& server) {
    return server.assumed(DoubtReason::services_assumed) != nullptr ||
           any_of(server.instance.databases(), [&](Database const& one) {
               return server.facts(one.name).is_unreadable ||
                      (server.is_standby(one.name) && user_services(one).empty());
           });
}

bool may_identify_host(Server const& server, BrokerIdentifier const& identifier, ServiceName const& service) {
    auto const& instance = server.instance;
    if (!identifier.is_guid() || instance.database_with_identifier(identifier) != nullptr) return false;
    auto const hosts = instance.databases_with_service(service);
    if (!hosts.empty())
        return any_of(hosts, [&](Database const* one) { return !server.knows_identifier(one->name); });
    return may_have_other_services(server) && any_of(instance.databases(), [&](Database const& one) {
               return !server.knows_identifier(one.name);
           });
}

Database const* disabled_database_with(Instance const& instance, BrokerIdentifier const& identifier) {
    for (auto const& database : instance.databases())
        if (database.broker == Broker::disabled && database.service_broker_guid == identifier)
            return &database;
    return nullptr;
}

std::string listed(std::vector<std::string_view> const& names) {
    // One name more is as short as its count.
    auto const shown = names.size() <= most_names + 1 ? names.size() : most_names;
    std::vector<std::string> parts;
    parts.reserve(shown + 1);
    for (std::size_t i = 0; i < shown; ++i) parts.push_back(in_quotes(names[i]));
    if (shown < names.size()) parts.push_back(fmt::format("{} more", names.size() - shown));
    if (parts.size() < 2) return parts.empty() ? "" : parts.front();
    auto const last = std::move(parts.back());
    parts.pop_back();
    return fmt::format("{} and {}", fmt::join(parts, ", "), last);
}

std::string listed(std::vector<Route const*> const& routes) {
    std::vector<std::string_view> names;
    names.reserve(routes.size());
    for (auto const* route : routes) names.push_back(route->name);
    return listed(names);
}

std::string routes_listed(std::vector<Route const*> const& routes) {
    return fmt::format("{} {}", inflected(routes.size(), "route"), listed(routes));
}

std::string routes_with_verb(std::vector<Route const*> const& routes, std::string_view singular,
                             std::string_view plural) {
    bool const is_one = routes.size() == 1;
    return fmt::format("{} {} {}", is_one ? "Route" : "Routes", listed(routes), is_one ? singular : plural);
}

ServiceName unused_name(std::function<bool(ServiceName const&)> const& is_taken) {
    ServiceName name("UnknownService");
    for (int number = 2; is_taken(name); ++number)
        name = ServiceName("UnknownService" + std::to_string(number));
    return name;
}

std::vector<Route const*> pointers(std::span<Route const> routes) {
    std::vector<Route const*> result;
    result.reserve(routes.size());
    for (auto const& route : routes) result.push_back(&route);
    return result;
}

std::vector<Route const*> joined(std::vector<Route const*> first, std::vector<Route const*> const& second) {
    first.insert(first.end(), second.begin(), second.end());
    return first;
}

}  // namespace ssbroute::diagnosis

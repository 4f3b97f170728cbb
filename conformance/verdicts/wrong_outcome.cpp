#include "conformance/verdicts/wrong_outcome.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <span>
#include <string_view>
#include <tuple>
#include <variant>

#include "model/ascii.hpp"
#include "oracle/decision_words.hpp"
#include "text/phrases.hpp"

namespace ssbroute::conformance {
namespace {

std::string citing(Rule rule, std::string_view statement) {
    if (statement.ends_with('.')) statement.remove_suffix(1);
    return fmt::format("{} ({}).", statement, id(rule));
}

template <typename Condition>
std::vector<TableRoute> routes_where(Instance const& instance, Condition condition) {
    std::vector<TableRoute> routes;
    for (auto const& database : instance.databases())
        for (auto const* route : database.routes.as_given())
            if (condition(*route)) routes.push_back({&database, route});
    return routes;
}

// Ties go to the service name that a faulty comparison would most easily accept, and then to the first row.
template <typename Rank>
TableRoute most_likely(std::vector<TableRoute> const& routes, Message const& message, Rank rank) {
    auto const key = [&](TableRoute one) {
        auto const& wanted = message.to_service_name.text();
        auto const name = one.route->remote_service_name ? one.route->remote_service_name->text() : "";
        auto const common =
            std::mismatch(name.begin(), name.end(), wanted.begin(), wanted.end()).first - name.begin();
        return std::pair(rank(one), common);
    };
    return *std::max_element(routes.begin(), routes.end(),
                             [&](TableRoute a, TableRoute b) { return key(a) < key(b); });
}

// The rule that keeps a table out of scope. After LOOP-1, that can be one that skips msdb's routes.
Rule rule_against_table(PermittedPaths& paths, Database const& table) {
    auto const steps = paths.traced({}).steps;
    if (&table == &paths.scenario().instance().msdb())
        for (auto const& step : steps)
            if (step.rule == Rule::enabled_3 || step.rule == Rule::reply_1) return step.rule;
    return steps.front().rule;
}

// `opening` names a route that no path chooses.
WrongOutcome excluded_route(PermittedPaths& paths, TableRoute one, std::string const& opening) {
    if (!paths.searches(*one.table)) {
        auto const rule = rule_against_table(paths, *one.table);
        return {opening + ", but that table is not searched. " + citing(rule, picture::sentence(rule)),
                one.route};
    }
    auto const excluded = paths.exclusion(one);
    return {opening + ", but " + citing(excluded.reason.rule, excluded.reason.because), one.route,
            excluded.way};
}

// ---- Sending and forwarding

struct ReportedHop {
    /// SEND-1 or FORWARD-2.
    Rule rule;
    Address const& address;
    std::optional<Address> const& mirror_address;
};

// The first step after a choice that decides what becomes of the message.
TraceStep step_after_choice(PermittedPaths& paths, PathStep const& choice) {
    auto const steps = paths.traced(choice.way).steps;
    auto const later = std::span(steps).subspan(choice.step + 1);
    return *std::find_if(later.begin(), later.end(), [](TraceStep const& step) {
        return step.passing == Passing::passed && step.rule != Rule::transport_1;
    });
}

// Compares the reported hop with the step that follows the choice of the same route.
std::string fault_after_choice(ReportedHop const& hop, Route const& route, TraceStep const& next) {
    auto const fault = [&](std::string_view statement) { return citing(next.rule, statement); };
    if (route.address.is_local())
        return fault("a LOCAL route sends nothing; the service is looked up in this instance");
    if (next.rule == Rule::loop_1)
        return fault("it leads to the instance's own address, so the message is routed again as incoming");
    if (next.reason) return fault(*next.reason);
    if (next.rule != hop.rule)
        return fault(next.rule == Rule::send_1
                         ? "the message is outgoing, so the outcome must be send, not forward"
                         : "the message is incoming, so the outcome must be forward, not send");
    if (route.address.is_transport())
        return citing(Rule::transport_1,
                      fmt::format("the outcome must have only {}, from the service name", *next.address));
    if (!next.mirror_address) return fault("it has no mirror address, so the outcome must not have one");
    auto const mirror = quoted_if_empty(*next.mirror_address);
    if (hop.address != route.address)
        return fault(fmt::format("the outcome must have {} as address and {} as mirror_address",
                                 quoted_if_empty(*next.address), mirror));
    return fault(
        (hop.mirror_address ? "its mirror address is " : "the outcome is missing its mirror address ") +
        mirror);
}

WrongOutcome wrong_hop(PermittedPaths& paths, ReportedHop const& hop) {
    auto const& scenario = paths.scenario();
    bool const is_in_name = Address::that_begins(scenario.message().to_service_name.text()) == hop.address;
    auto const role_in = [&](Route const& route) -> std::string_view {
        if (route.address == hop.address) return "the address of";
        if (route.address.is_transport() && is_in_name) return "the address derived for the TRANSPORT route";
        return route.mirror_address == hop.address ? "the mirror address of" : "";
    };
    auto const routes =
        routes_where(scenario.instance(), [&](Route const& route) { return !role_in(route).empty(); });
    if (routes.empty()) {
        auto const sentence = fmt::format("No route has the address {}.", in_quotes(hop.address.text()));
        if (!is_in_name) return {sentence};
        return {sentence +
                citing(Rule::transport_1, " Only a TRANSPORT route takes it from the service name")};
    }

    auto const* implied_table = hop.rule == Rule::send_1 ? scenario.origin() : &scenario.instance().msdb();
    auto const used = most_likely(routes, scenario.message(), [&](TableRoute one) {
        bool const is_chosen = paths.choosing(*one.route) != nullptr;
        return std::tuple(is_chosen,
                          is_chosen ? Relevance::this_service : relevance_of(*one.route, scenario.message()),
                          paths.searches(*one.table), one.table == implied_table,
                          one.route->address == hop.address, one.route->mirror_address == hop.mirror_address);
    });
    auto const opening = fmt::format("That is {} {}", role_in(*used.route), route_label(paths, used));
    auto const* path = paths.choosing(*used.route);
    if (path == nullptr) return excluded_route(paths, used, opening);
    auto const next = step_after_choice(paths, *path);
    return {opening + ". The route is right, but " + fault_after_choice(hop, *used.route, next), used.route,
            path->way};
}

// ---- Delivering

// Why no route could deliver to this database. Empty if one could.
std::string fault_of_database(PermittedPaths const& paths, Database const& database) {
    auto const& message = paths.scenario().message();
    auto const name = quoted_if_empty(database.name);
    if (database.broker == Broker::disabled)
        return citing(Rule::enabled_1,
                      fmt::format("The broker of {} is disabled, so it receives no messages", name));

    bool const identifier_suffices =
        database.service_broker_guid &&
        paths.profile().preferred(Reading::identified_database_without_service) ==
            static_cast<AnswerNumber>(IdentifiedDatabaseWithoutService::deliver);
    if (identifier_suffices || paths.scenario().instance().has_service(database, message.to_service_name))
        return "";
    auto const& wanted = message.to_service_name.text();
    for (auto const& service : database.services)
        if (ascii::equal_without_case(service.text(), wanted))
            return citing(
                Rule::name_1,
                fmt::format("Database {} has the service {}, not {}: service names are case-sensitive", name,
                            in_quotes(service.text()), in_quotes(wanted)));
    return fmt::format("Database {} has no service {} (LOCATE-1 to LOCATE-3).", name, in_quotes(wanted));
}

// `routes` are LOCAL, and no path chooses one. Most databases have such a route, so the searched tables come
// first.
WrongOutcome excluded_local_route(PermittedPaths& paths, std::vector<TableRoute> const& routes,
                                  Database const& database) {
    auto const& message = paths.scenario().message();
    auto const used = most_likely(routes, message, [&](TableRoute one) {
        auto const& identifier = one.route->broker_instance;
        return std::tuple(paths.searches(*one.table), relevance_of(*one.route, message),
                          !identifier || identifier == database.service_broker_guid);
    });
    return excluded_route(paths, used, "Delivery needs a LOCAL route. There is " + route_label(paths, used));
}

// No path tries to deliver in this instance.
WrongOutcome why_not_local(PermittedPaths& paths, Database const& database) {
    auto const steps = paths.traced({}).steps;
    if (auto const last = steps.back().rule; last == Rule::enabled_2 || last == Rule::enabled_3)
        return {citing(last, picture::sentence(last))};
    auto const routes = routes_where(paths.scenario().instance(),
                                     [](Route const& route) { return route.address.is_local(); });
    if (!routes.empty()) return excluded_local_route(paths, routes, database);
    return {citing(Rule::match_6,
                   "Delivery needs a LOCAL route, and there is none. One is implied only if the message has "
                   "an identifier and no route matches")};
}

// `way` tries to deliver in this instance, but no path reaches this database.
WrongOutcome why_not_database(PermittedPaths& paths, Database const& database, Way const& way) {
    auto const& message = paths.scenario().message();
    auto const name = quoted_if_empty(database.name);
    auto const fault = [&](Rule rule, std::string const& statement) {
        return WrongOutcome{citing(rule, statement), nullptr, way};
    };
    if (message.to_broker_instance)
        return fault(Rule::locate_1,
                     fmt::format("The message is for the identifier {}, which database {} does not have",
                                 quoted_if_empty(message.to_broker_instance->text()), name));

    auto routes = routes_where(paths.scenario().instance(), [&](Route const& route) {
        return route.address.is_local() && route.broker_instance &&
               route.broker_instance == database.service_broker_guid &&
               relevance_of(route, message) != Relevance::other_service;
    });
    std::erase_if(routes, [&](TableRoute one) {
        return !paths.searches(*one.table) || paths.choosing(*one.route) != nullptr;
    });
    if (!routes.empty()) return excluded_local_route(paths, routes, database);

    auto const last = paths.traced(way).steps.back();
    if (last.rule == Rule::locate_2)
        return fault(last.rule, fmt::format("The sending database {} has the service, so it comes before {}",
                                            quoted_if_empty(*last.database), name));
    auto const statement =
        paths.scenario().instance().has_service(database, message.to_service_name)
            ? "The chosen route's identifier decides the database, and it is not that of " + name
            : "Database " + name +
                  " has neither the service nor an identifier that the chosen route specifies";
    return fault(Rule::locate_1, statement);
}

WrongOutcome wrong_delivery(PermittedPaths& paths, Deliver const& delivery) {
    auto const* database = paths.scenario().instance().database(delivery.database);
    if (database == nullptr)
        return {fmt::format("The instance has no database named exactly {}.", in_quotes(delivery.database))};
    if (auto fault = fault_of_database(paths, *database); !fault.empty()) return {std::move(fault)};
    if (auto const& way = paths.locating()) return why_not_database(paths, *database, *way);
    return why_not_local(paths, *database);
}

// ---- Requesting a route

WrongOutcome wrong_route_request(PermittedPaths& paths) {
    std::string reason = "matching does not reach that step";
    for (auto const& step : paths.traced({}).steps)
        if (step.rule == Rule::match_4) reason = picture::in_words(step);
    return {citing(Rule::match_4, "No route may be requested here: " + reason)};
}

}  // namespace

Relevance relevance_of(Route const& route, Message const& message) {
    // Some serializers write an empty name for a catch-all route.
    if (!route.remote_service_name || route.remote_service_name->text().empty())
        return Relevance::any_service;
    return ascii::equal_without_case(route.remote_service_name->text(), message.to_service_name.text())
               ? Relevance::this_service
               : Relevance::other_service;
}

std::string route_label(PermittedPaths const& paths, TableRoute one) {
    auto const name = quoted_if_empty(one.route->name);
    bool const is_clear = paths.searches(*one.table) && paths.searched_tables().size() == 1;
    return is_clear ? name : name + " in " + quoted_if_empty(one.table->name);
}

WrongOutcome explain_wrong_outcome(PermittedPaths& paths, Outcome const& outcome) {
    if (auto const* send = std::get_if<Send>(&outcome))
        return wrong_hop(paths, {Rule::send_1, send->address, send->mirror_address});
    if (auto const* forward = std::get_if<Forward>(&outcome))
        return wrong_hop(paths, {Rule::forward_2, forward->address, forward->mirror_address});
    if (auto const* delivery = std::get_if<Deliver>(&outcome)) return wrong_delivery(paths, *delivery);
    if (outcome == Outcome(Delay{RouteRequest::made})) return wrong_route_request(paths);
    return {};
}

}  // namespace ssbroute::conformance

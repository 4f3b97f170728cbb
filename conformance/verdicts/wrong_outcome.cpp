#include "conformance/verdicts/wrong_outcome.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <functional>
#include <span>
#include <string_view>
#include <utility>
#include <variant>

#include "conformance/verdicts/suspects.hpp"
#include "model/ascii.hpp"
#include "oracle/decision_words.hpp"
#include "text/phrases.hpp"

namespace ssbroute::conformance {
namespace {

std::string citing(Rule rule, std::string_view statement) {
    if (statement.ends_with('.')) statement.remove_suffix(1);
    return fmt::format("{} ({}).", statement, id(rule));
}

// Continues `explanation` with `next`. The first route that is named determines the expected steps.
void extend(WrongOutcome& explanation, WrongOutcome next) {
    if (explanation.routes.empty()) explanation.way = std::move(next.way);
    explanation.sentence += (explanation.sentence.empty() ? "" : " ") + next.sentence;
    explanation.routes.insert(explanation.routes.end(), next.routes.begin(), next.routes.end());
}

// Continues `explanation` with a reason for each distinct mistake, and lists the remaining suspects.
WrongOutcome with_suspects(WrongOutcome explanation, PermittedPaths const& paths,
                           std::vector<Suspect> const& suspects,
                           std::function<WrongOutcome(Suspect const&)> const& reason_against) {
    constexpr std::size_t max_reasons = 5;
    constexpr std::size_t max_listed = 5;
    std::vector<RequiredMistakes> explained;
    std::vector<std::string> listed;
    for (auto const& one : suspects) {
        if (explained.size() < max_reasons &&
            std::find(explained.begin(), explained.end(), one.mistakes) == explained.end()) {
            explained.push_back(one.mistakes);
            extend(explanation, reason_against(one));
        } else if (listed.size() < max_listed) {
            listed.push_back(route_label(paths, one.row));
        }
    }
    if (listed.empty()) return explanation;
    auto const more = suspects.size() - explained.size() - listed.size();
    explanation.sentence += fmt::format(" The outcome also fits {}{}.", fmt::join(listed, ", "),
                                        more == 0 ? "" : fmt::format(" and {} more", more));
    return explanation;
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
                {one.route}};
    }
    auto const excluded = paths.exclusion(one);
    return {opening + ", but " + citing(excluded.reason.rule, excluded.reason.because),
            {one.route},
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
    auto const& message = scenario.message();
    bool const is_in_name = Address::that_begins(message.to_service_name.text()) == hop.address;
    auto const role_in = [&](Route const& route) -> std::string_view {
        if (route.address == hop.address) return "the address of";
        if (route.address.is_transport() && is_in_name) return "the address derived for the TRANSPORT route";
        return route.mirror_address == hop.address ? "the mirror address of" : "";
    };
    auto const agreement = [&](TableRoute one) {
        auto const& route = *one.route;
        if (role_in(route).empty()) return Agreement::none;
        if (route.address.is_transport())
            return is_in_name && !hop.mirror_address ? Agreement::exact : Agreement::partial;
        if (route.address != hop.address || route.mirror_address != hop.mirror_address)
            return Agreement::partial;
        return hop.mirror_address ? Agreement::exact_with_mirror : Agreement::exact;
    };
    auto const* table = hop.rule == Rule::send_1 ? scenario.origin() : &scenario.instance().msdb();
    auto const suspects =
        suspects_of(paths, {message.to_service_name, message.to_broker_instance, agreement, table});
    if (suspects.empty()) {
        auto const sentence = fmt::format("No route has the address {}.", in_quotes(hop.address.text()));
        if (!is_in_name) return {sentence};
        return {sentence +
                citing(Rule::transport_1, " Only a TRANSPORT route takes it from the service name")};
    }

    bool const are_all_permitted =
        std::all_of(suspects.begin(), suspects.end(), [](Suspect const& one) { return one.is_permitted; });
    return with_suspects({}, paths, suspects, [&](Suspect const& one) -> WrongOutcome {
        auto const opening = fmt::format("{} {} {}", &one == suspects.data() ? "That is" : "It is also",
                                         role_in(*one.row.route), route_label(paths, one.row));
        if (!one.is_permitted) return excluded_route(paths, one.row, opening);
        auto const& choice = *paths.choosing(*one.row.route);
        auto const next = step_after_choice(paths, choice);
        // A reading can exempt another route with the same address from LOOP-1.
        bool const is_right = are_all_permitted && next.rule != Rule::loop_1;
        return {opening + (is_right ? ". The route is right, but " : ", which is permitted, but ") +
                    fault_after_choice(hop, *one.row.route, next),
                {one.row.route},
                choice.way};
    });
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

// A LOCAL route agrees exactly if its identifier or the message's is the database's, or if neither has one
// and LOCATE-2 does not find another database first.
Agreement agreement_with_delivery(Scenario const& scenario, TableRoute one, Database const& database) {
    auto const& message = scenario.message();
    if (!one.route->address.is_local() ||
        relevance_of(*one.route, message.to_service_name) == Relevance::other_service)
        return Agreement::none;
    auto const& guid = database.service_broker_guid;
    if (one.route->broker_instance || message.to_broker_instance) {
        bool const is_named =
            guid && (one.route->broker_instance == guid || message.to_broker_instance == guid);
        return is_named ? Agreement::exact : Agreement::partial;
    }
    bool const stays_in_sender = one.table == scenario.origin() &&
                                 scenario.instance().has_service(*one.table, message.to_service_name);
    return stays_in_sender && one.table != &database ? Agreement::partial : Agreement::exact;
}

// No path tries to deliver in this instance.
std::string why_not_local(PermittedPaths& paths, std::vector<Suspect> const& suspects) {
    if (auto const last = paths.traced({}).steps.back().rule;
        last == Rule::enabled_2 || last == Rule::enabled_3)
        return citing(last, picture::sentence(last));
    if (!suspects.empty() && suspects.front().is_in_scope) return "Delivery needs a LOCAL route.";
    return citing(Rule::match_6,
                  "Delivery needs a LOCAL route, and none matches. One is implied only if the message has an "
                  "identifier and no route matches");
}

// `way` tries to deliver in this instance, but no path reaches this database.
std::string why_not_database(PermittedPaths& paths, Database const& database, Way const& way) {
    auto const& message = paths.scenario().message();
    auto const name = quoted_if_empty(database.name);
    if (message.to_broker_instance)
        return citing(Rule::locate_1,
                      fmt::format("The message is for the identifier {}, which database {} does not have",
                                  quoted_if_empty(message.to_broker_instance->text()), name));
    auto const last = paths.traced(way).steps.back();
    if (last.rule == Rule::locate_2)
        return citing(last.rule, fmt::format("The sending database {} has the service, so it comes before {}",
                                             quoted_if_empty(*last.database), name));
    auto const statement =
        paths.scenario().instance().has_service(database, message.to_service_name)
            ? "The chosen route's identifier decides the database, and it is not that of " + name
            : "Database " + name +
                  " has neither the service nor an identifier that the chosen route specifies";
    return citing(Rule::locate_1, statement);
}

WrongOutcome wrong_delivery(PermittedPaths& paths, Deliver const& delivery) {
    auto const& scenario = paths.scenario();
    auto const* database = scenario.instance().database(delivery.database);
    if (database == nullptr)
        return {fmt::format("The instance has no database named exactly {}.", in_quotes(delivery.database))};
    if (auto fault = fault_of_database(paths, *database); !fault.empty()) return {std::move(fault)};

    auto const agreement = [&](TableRoute one) { return agreement_with_delivery(scenario, one, *database); };
    auto suspects = suspects_of(
        paths, {scenario.message().to_service_name, scenario.message().to_broker_instance, agreement});
    auto const& locating = paths.locating();
    auto const opening = locating ? WrongOutcome{why_not_database(paths, *database, *locating), {}, *locating}
                                  : WrongOutcome{why_not_local(paths, suspects)};
    // If the rules deliver elsewhere or search no table, only an excluded route in scope adds to the opening.
    if (locating || paths.searched_tables().empty())
        std::erase_if(suspects, [](Suspect const& one) { return one.is_permitted || !one.is_in_scope; });
    return with_suspects(opening, paths, suspects, [&](Suspect const& one) {
        return excluded_route(paths, one.row, fmt::format("Route {} is LOCAL", route_label(paths, one.row)));
    });
}

// ---- Requesting a route

// Why a route that is for the dynamic routing service, or nearly so, does not cause a request.
WrongOutcome why_no_request(PermittedPaths& paths, TableRoute one) {
    auto const label = route_label(paths, one);
    if (auto const& service = one.route->remote_service_name->text(); service != dynamic_routing_service)
        return {citing(Rule::name_1, fmt::format("Route {} is for {}, but the name must be exactly {}", label,
                                                 in_quotes(service), in_quotes(dynamic_routing_service))),
                {one.route}};
    auto const opening = fmt::format("Route {} is for the dynamic routing service", label);
    auto const* search = paths.searching(*one.table);
    if (search == nullptr || paths.has_expired(*one.route)) return excluded_route(paths, one, opening);

    auto const steps = paths.traced(search->way).steps;
    auto const later = std::span(steps).subspan(search->step);
    auto const& decisive = *std::find_if(later.begin(), later.end(), [](TraceStep const& step) {
        bool const is_match = step.rule >= Rule::match_1 && step.rule <= Rule::match_7;
        return step.rule == Rule::match_4 || (is_match && step.passing == Passing::passed);
    });
    auto const reason =
        decisive.rule == Rule::match_4 ? picture::in_words(decisive) : "matching ends at an earlier step";
    return {opening + ", but " + citing(decisive.rule, reason), {one.route}, search->way};
}

WrongOutcome wrong_route_request(PermittedPaths& paths) {
    ServiceName const service(dynamic_routing_service);
    auto const agreement = [&](TableRoute one) {
        auto const relevance = relevance_of(*one.route, service);
        bool const names_it = relevance == Relevance::this_service || relevance == Relevance::similar_service;
        return names_it ? Agreement::exact : Agreement::none;
    };
    auto const suspects = suspects_of(paths, {service, std::nullopt, agreement});
    if (suspects.empty())
        return {citing(Rule::match_4,
                       "No route may be requested here: there is no route to the dynamic routing service")};
    return with_suspects({citing(Rule::match_4, "No route may be requested here")}, paths, suspects,
                         [&](Suspect const& one) { return why_no_request(paths, one.row); });
}

}  // namespace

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

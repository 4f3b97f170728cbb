#include "oracle/why_not.hpp"

#include <algorithm>
#include <cassert>
#include <fmt/format.h>
#include <optional>
#include <string>
#include <unordered_map>
#include <unordered_set>

#include "model/ascii.hpp"
#include "text/phrases.hpp"

namespace ssbroute {
namespace {

// Of a table with many routes each is looked up.
using Names = std::unordered_set<std::string>;

Names as_names(std::vector<std::string> const& names) { return {names.begin(), names.end()}; }

// What was done with one table: the steps from the one that names it to the next such, or the end.
struct Round {
    Database const* table = nullptr;
    std::optional<BrokerIdentifier> identifier;  // the message's, in this round
    Names expired;
    Names matching;
    TraceStep const* end_of_matching = nullptr;  // the MATCH step that was passed
    std::vector<TraceStep const*> choices;       // the steps that chose a route of the table, in order
    bool last_resort_was_tried = false;          // MATCH-5
};

bool is_match(Rule rule) { return rule >= Rule::match_1 && rule <= Rule::match_7; }

std::vector<Round> rounds_of(Scenario const& scenario, std::vector<TraceStep> const& trace) {
    std::vector<Round> rounds;
    auto identifier = scenario.message().to_broker_instance;
    for (auto const& step : trace) {
        if (step.identifier) identifier.emplace(*step.identifier);
        if (step.table) {
            rounds.emplace_back();
            rounds.back().table = scenario.instance().database(*step.table);
            rounds.back().identifier = identifier;
        }
        if (rounds.empty()) continue;
        auto& round = rounds.back();
        if (step.rule == Rule::match_5) round.last_resort_was_tried = true;
        if (step.passing == Passing::handed_on) continue;
        if (step.expired) round.expired = as_names(*step.expired);
        if (is_match(step.rule)) {
            round.end_of_matching = &step;
            // The routes of MATCH-4 ask for a route; none of them is matching.
            if (step.rule != Rule::match_4 && step.routes) round.matching = as_names(*step.routes);
        }
        // The route that MATCH-6 supposes is in no table.
        if (step.chosen && round.matching.contains(*step.chosen)) round.choices.push_back(&step);
    }
    return rounds;
}

// Letter case is easily overlooked; of what cannot be seen the place is told.
std::string different_names(std::string_view of_route, std::string_view of_message) {
    // The columns hold no more than 256 characters.
    auto names =
        fmt::format("this route is for '{:.256}', the message is for '{:.256}'", of_route, of_message);
    if (ascii::equal_without_case(of_route, of_message)) return names + ": service names are case-sensitive";

    auto const common = std::min(of_route.size(), of_message.size());
    std::size_t at = 0;
    while (at < common && of_route[at] == of_message[at]) ++at;
    auto const is_seen = [at](std::string_view name) {
        return at == name.size() || (name[at] > ' ' && name[at] <= '~');
    };
    if (is_seen(of_route) && is_seen(of_message)) return names;
    return fmt::format("{}: they differ at byte {}", names, at + 1);
}

// Which routes a step of matching has found.
std::string_view found_by(Rule rule) {
    switch (rule) {
        case Rule::match_1: return "a route for exactly this service and identifier was found first";
        case Rule::match_2: return "a route for exactly this service was found first";
        case Rule::match_3: return "a route for this service and some identifier was found first";
        default: return "the dynamic routing service is asked first";
    }
}

// Why a step of choosing takes a route before the next steps are tried.
std::string_view advantage(Rule rule) {
    switch (rule) {
        case Rule::choose_1: return "it has a mirror address";
        case Rule::choose_2: return "it is LOCAL, and the service is in this instance";
        default: return "it has a network address";
    }
}

// The step of choosing that takes such a route.
Rule step_that_takes(Route const& route) {
    if (route.mirror_address) return Rule::choose_1;
    switch (route.address.kind()) {
        case Address::Kind::local: return Rule::choose_2;
        case Address::Kind::network: return Rule::choose_3;
        case Address::Kind::transport: break;
    }
    return Rule::choose_4;
}

// The candidates of the last choice, with identical routes counted once. A trace lists those together.
std::size_t count_distinct_candidates(Round const& round) {
    if (round.choices.empty()) return 0;
    std::unordered_map<std::string_view, Route const*> routes;
    for (auto const* route : round.table->routes.as_given()) routes.emplace(route->name, route);
    auto names = *round.choices.back()->routes;
    auto const end = std::unique(names.begin(), names.end(), [&](auto const& a, auto const& b) {
        return are_identical(*routes.at(a), *routes.at(b));
    });
    return static_cast<std::size_t>(end - names.begin());
}

// Explains the routes of one table.
class Explainer {
public:
    Explainer(Scenario const& scenario, Round const& round, std::optional<IdentifierOnlyRoute> reading)
        : scenario_(scenario), round_(round), reading_(reading) {
        for (auto const* route : round.table->routes.as_given()) {
            bool const by_identifier_only = !route->remote_service_name && route->broker_instance;
            if (by_identifier_only && round.matching.contains(route->name))
                reading_ = IdentifierOnlyRoute::last_resort;
            if (!round.choices.empty() && *round.choices.back()->chosen == route->name) chosen_ = route;
        }
    }

    [[nodiscard]] std::optional<WhyNot> explain(Route const& route) const {
        if (!round_.choices.empty() && *round_.choices.back()->chosen == route.name) return std::nullopt;
        if (round_.expired.contains(route.name)) return because(route, Rule::expiry_1, expired(route));
        if (round_.matching.contains(route.name)) return not_chosen(route);
        return not_matching(route);
    }

private:
    [[nodiscard]] WhyNot because(Route const& route, Rule rule, std::string words) const {
        return {round_.table->name, route.name, rule, std::move(words)};
    }

    [[nodiscard]] std::string expired(Route const& route) const {
        return fmt::format("it expired at {}; the current time is {}", route.lifetime->text(),
                           scenario_.now()->text());
    }

    // The step that would take the route was not reached.
    [[nodiscard]] WhyNot earlier_step_ended(Route const& route) const {
        Rule const ended = round_.end_of_matching->rule;
        return because(route, ended, std::string(found_by(ended)));
    }

    [[nodiscard]] WhyNot not_matching(Route const& route) const {
        auto const& message = scenario_.message();
        auto const& given = round_.identifier;
        Rule const ended = round_.end_of_matching->rule;

        if (!route.remote_service_name) {
            if (!route.broker_instance || !round_.last_resort_was_tried) return earlier_step_ended(route);
            if (reading_ == IdentifierOnlyRoute::last_resort) return another_identifier(route, Rule::match_5);
            if (!reading_ && given && given != route.broker_instance)
                return because(route, Rule::match_5,
                               "it has no service name, and its identifier is not the message's");
            return because(route, Rule::match_5,
                           "it has an identifier and no service name: no message can match it");
        }

        Rule const step = !route.broker_instance ? Rule::match_2 : given ? Rule::match_1 : Rule::match_3;
        if (*route.remote_service_name != message.to_service_name)
            return because(
                route, step,
                different_names(route.remote_service_name->text(), message.to_service_name.text()));
        if (ended < step) return earlier_step_ended(route);
        return another_identifier(route, step);
    }

    [[nodiscard]] WhyNot another_identifier(Route const& route, Rule step) const {
        auto const own = quoted_if_empty(route.broker_instance->text());
        if (auto const& given = round_.identifier)
            return because(route, step,
                           fmt::format("this route is for the identifier {}, the message is for {}", own,
                                       quoted_if_empty(given->text())));
        return because(route, step, fmt::format("an identifier other than {} was picked", own));
    }

    [[nodiscard]] WhyNot not_chosen(Route const& route) const {
        Rule const step = step_that_takes(route);
        for (auto const* choice : round_.choices) {
            // The LOCAL routes are set aside once their destination was not found.
            bool const last = choice == round_.choices.back();
            if (!last && (*choice->chosen == route.name || route.address.is_local()))
                return because(route, Rule::locate_4,
                               "the service was not found here, and another route was chosen");
        }
        // Only LOCAL routes without their service leave the choice open.
        if (round_.choices.empty()) return local_without_service(route);

        TraceStep const& choice = *round_.choices.back();
        assert(chosen_ != nullptr);  // what is chosen is a route of the table
        Route const& chosen = *chosen_;
        if (are_identical(chosen, route))
            return because(route, Rule::choose_0,
                           fmt::format("it duplicates '{}': identifier, service name and address are equal",
                                       chosen.name));
        if (step == choice.rule)
            return because(route, step,
                           fmt::format("'{}' was picked among {}", chosen.name, distinct_candidates_));
        if (step < choice.rule && step == Rule::choose_2) return local_without_service(route);
        if (step < choice.rule)
            return because(route, Rule::choose_0, "it duplicates a route that has no mirror address");
        return because(route, choice.rule,
                       fmt::format("'{}' comes first: {}", chosen.name, advantage(choice.rule)));
    }

    [[nodiscard]] WhyNot local_without_service(Route const& route) const {
        return because(route, Rule::choose_2,
                       fmt::format("no database with an enabled broker has the service '{}'",
                                   scenario_.message().to_service_name.text()));
    }

    Scenario const& scenario_;
    Round const& round_;
    Route const* chosen_ = nullptr;  // last
    std::size_t distinct_candidates_ = count_distinct_candidates(round_);
    std::optional<IdentifierOnlyRoute> reading_;  // empty if neither the caller nor the trace shows it
};

std::vector<WhyNot> explain_rounds(Scenario const& scenario, std::vector<TraceStep> const& trace,
                                   std::optional<IdentifierOnlyRoute> reading) {
    std::vector<WhyNot> result;
    std::size_t number = 0;
    for (auto const& round : rounds_of(scenario, trace)) {
        Explainer const explainer(scenario, round, reading);
        for (auto const* route : round.table->routes.as_given())
            if (auto reason = explainer.explain(*route)) {
                reason->round = number;
                result.push_back(std::move(*reason));
            }
        ++number;
    }
    return result;
}

}  // namespace

std::vector<WhyNot> why_not(Scenario const& scenario, std::vector<TraceStep> const& trace,
                            Profile const& followed) {
    return explain_rounds(
        scenario, trace,
        static_cast<IdentifierOnlyRoute>(followed.preferred(Reading::identifier_only_route)));
}

std::vector<WhyNot> why_not(Scenario const& scenario, std::vector<TraceStep> const& trace) {
    return explain_rounds(scenario, trace, std::nullopt);
}

}  // namespace ssbroute

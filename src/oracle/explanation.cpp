#include "oracle/explanation.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

#include "oracle/why_not.hpp"
#include "text/phrases.hpp"

namespace ssbroute {
namespace {

constexpr TransmissionStatus no_route{9750, "no route matches"};
constexpr TransmissionStatus asking_for_a_route{
    9770, "routes are being looked up with the dynamic routing service"};
constexpr TransmissionStatus invalid_address{9785, "the address is not valid (inferred)"};
constexpr TransmissionStatus sender_disabled{9791, "the broker of the sending database is disabled"};
constexpr TransmissionStatus forwarding_disabled{
    9792, "the message would have to be forwarded and forwarding is disabled"};
constexpr TransmissionStatus broker_not_here{9795, "the target broker is not in this instance"};
constexpr TransmissionStatus service_not_here{9796,
                                              "a LOCAL route matched, but the instance has no such service"};
constexpr TransmissionStatus service_not_found{
    9796, "a LOCAL route matched, but the instance has no such service (a server may report 9793 instead)"};

// CHOOSE-5 is reached in several ways, each with a text of its own; one has none. What was done before LOOP-1
// does not count: it is the decision that starts again.
std::optional<TransmissionStatus> when_nothing_was_chosen(std::vector<TraceStep> const& trace) {
    auto const start = std::find_if(trace.rbegin(), trace.rend(),
                                    [](TraceStep const& one) { return one.rule == Rule::loop_1; });
    auto const last = [&](Rule rule) {
        auto const step =
            std::find_if(trace.rbegin(), start, [rule](TraceStep const& one) { return one.rule == rule; });
        return step == start ? nullptr : &*step;
    };
    if (last(Rule::transport_2) != nullptr) return invalid_address;
    auto const* by_identifier = last(Rule::locate_1);
    if (by_identifier == nullptr) {
        auto const* by_last_resort = last(Rule::match_5);
        bool const is_named = by_last_resort == nullptr || by_last_resort->passing != Passing::passed;
        return is_named ? service_not_here : service_not_found;
    }
    bool const identified = by_identifier->database.has_value();
    return identified ? std::nullopt : std::optional(broker_not_here);
}

// The sender's, and msdb's, which LOOP-1 may lead to.
std::size_t routes_to_explain(Scenario const& scenario) {
    auto const of_msdb = scenario.instance().msdb().routes.size();
    return scenario.origin() == nullptr ? of_msdb : scenario.origin()->routes.size() + of_msdb;
}

}  // namespace

std::optional<TransmissionStatus> expected_status(Scenario const& scenario, Outcome const& outcome,
                                                  std::vector<TraceStep> const& trace) {
    bool const waits_here = scenario.origin() != nullptr && std::holds_alternative<Delay>(outcome);
    if (!waits_here || trace.empty()) return std::nullopt;
    switch (trace.back().rule) {
        case Rule::enabled_2: return sender_disabled;
        case Rule::match_4: return asking_for_a_route;
        case Rule::match_7: return no_route;
        case Rule::forward_1: return forwarding_disabled;
        case Rule::choose_5: return when_nothing_was_chosen(trace);
        default: return std::nullopt;
    }
}

namespace {

// The routes with which MATCH-4 ends a decision are not chosen, but neither are they eliminated.
std::vector<WhyNot> eliminated(std::vector<WhyNot> routes, std::vector<TraceStep> const& trace) {
    for (auto const& step : trace)
        if (step.rule == Rule::match_4 && step.passing == Passing::passed && step.routes && !routes.empty())
            std::erase_if(routes, [&, last = routes.back().round](WhyNot const& one) {
                return one.round == last &&
                       std::count(step.routes->begin(), step.routes->end(), one.route) > 0;
            });
    return routes;
}

}  // namespace

Explanation explain(Scenario const& scenario, Outcome const& outcome, std::vector<TraceStep> trace) {
    auto routes = eliminated(why_not(scenario, trace), trace);
    auto const in_queue = expected_status(scenario, outcome, trace);
    return {std::move(trace), std::move(routes), in_queue};
}

Explanation explain_under(Profile const& followed, Scenario const& scenario, Outcome const& outcome,
                          std::vector<TraceStep> trace) {
    auto routes = eliminated(why_not(scenario, trace, followed), trace);
    auto const in_queue = expected_status(scenario, outcome, trace);
    return {std::move(trace), std::move(routes), in_queue};
}

ExplainedOutcome explained(RoutingProcess& process, OutcomeWithWay found, Profile const& profile,
                           OtherReadings other_readings) {
    auto explanation = explain_under(profile.deviating_in(found.readings), process.scenario(), found.outcome,
                                     trace(process, found, profile, other_readings));
    auto picks = picks_of(process, profile, other_readings, found.way);
    return {std::move(found.outcome), found.readings, std::move(explanation), std::move(picks)};
}

Expected<std::vector<ExplainedOutcome>> explained_answer_within(Limits const& limits, RoutingProcess& process,
                                                                Profile const& profile,
                                                                OtherReadings other_readings) {
    auto answer = answer_with_ways_within(limits, process, profile, other_readings);
    if (!answer) return tl::unexpected(std::move(answer.error()));
    auto const routes = routes_to_explain(process.scenario());
    if (routes > limits.explanations / answer->size())
        return tl::unexpected(
            Error{"", fmt::format("{} for {}{} {} more than {}; raise the limit 'explanations' to see them",
                                  counted(routes, "route"), answer->size() == 1 ? "" : "each of ",
                                  counted(answer->size(), "outcome"), inflected(routes, "needs", "need"),
                                  counted(limits.explanations, "explanation"))});
    std::vector<ExplainedOutcome> result;
    result.reserve(answer->size());
    for (auto& found : *answer)
        result.push_back(explained(process, std::move(found), profile, other_readings));
    return result;
}

std::vector<ExplainedOutcome> explained_answer(RoutingProcess& process, Profile const& profile,
                                               OtherReadings other_readings) {
    return *explained_answer_within(no_limits, process, profile, other_readings);
}

}  // namespace ssbroute

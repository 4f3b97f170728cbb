#include "cli/text/decision_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <optional>
#include <variant>

#include "cli/text/output.hpp"

namespace ssbroute::cli {
namespace {

// More outcomes than that are listed without their rules.
constexpr std::size_t most_traces = 8;

std::string trace_line(TraceStep const& step, std::string const& result) {
    auto const text = fmt::format("    {:<12}{}", id(step.rule), result);
    return styled(visible(text), step.passing == Passing::passed ? Style::plain : Style::dim) + "\n";
}

}  // namespace

std::string step_line(TraceStep const& step) { return trace_line(step, in_words(step)); }

std::string contested_text(std::string const& outcome, Deviations deviations) {
    std::vector<std::string_view> ids;
    for (auto const& reading : readings)
        if (deviations.contains(reading.reading)) ids.push_back(reading.id);
    return fmt::format("contested: {} (under the other answer{} to {})", outcome, ids.size() > 1 ? "s" : "",
                       fmt::join(ids, ", "));
}

namespace {

Style style_of(Outcome const& outcome) {
    return std::holds_alternative<Delay>(outcome) || std::holds_alternative<Drop>(outcome) ? Style::bad
                                                                                           : Style::good;
}

// The routes not taken, table by table, in columns.
std::string why_not_text(std::vector<WhyNot> const& routes) {
    std::size_t widest = 0;
    for (auto const& route : routes) widest = std::max(widest, route.route.size());

    std::string text;
    std::string_view table;
    for (auto const& route : routes) {
        if (text.empty() || route.table != table)
            text += visible(fmt::format("    routes not taken in {}:", route.table)) + "\n";
        table = route.table;
        text += visible(fmt::format("      {:<{}}  {:<12}{}", route.route, widest, id(route.rule),
                                    route.because)) +
                "\n";
    }
    return text;
}

// Lists the routes that name the message's service in tables that the trace never searched.
std::string unsearched_routes_text(Scenario const& scenario, std::vector<TraceStep> const& steps) {
    std::string text;
    for (auto const& database : scenario.instance().databases()) {
        auto const searches_it = [&](TraceStep const& step) { return step.table == database.name; };
        if (std::any_of(steps.begin(), steps.end(), searches_it)) continue;
        auto const named = database.routes.named(scenario.message().to_service_name.text());
        for (auto const& route : named.all())
            text += visible(fmt::format(
                        "    route {} names this service, but is in {}, whose table was not searched",
                        route.name, database.name)) +
                    "\n";
    }
    return text;
}

std::string explanation_text(Scenario const& scenario, Explanation const& explanation) {
    auto text = why_not_text(explanation.why_not) + unsearched_routes_text(scenario, explanation.trace);
    if (auto const& status = explanation.transmission_status)
        text += fmt::format("    transmission_status, {}: {}\n", status->number, status->meaning);
    return text;
}

std::string trace_text(Scenario const& scenario, std::vector<TraceStep> const& steps) {
    auto const results = in_words(scenario, steps);
    std::string text;
    for (std::size_t i = 0; i < steps.size(); ++i) text += trace_line(steps[i], results[i]);
    return text;
}

class LastChoice final : public Observer {
public:
    void passed(Step const& step) override {
        if (auto const* choice = std::get_if<RouteChosen>(&step.finding)) route_ = choice->route.name;
    }
    [[nodiscard]] std::optional<std::string> const& route() const { return route_; }

private:
    std::optional<std::string> route_;
};

std::string outcome_line(DecisionToPrint const& decision, OutcomeWithWay const& found) {
    LastChoice choice;
    repeat(decision.process, decision.profile, decision.other_readings, found.way, choice);
    auto const line = visible(in_words(found.outcome) + by_route(choice.route()));
    if (found.readings.empty()) return "  " + styled(line, style_of(found.outcome)) + "\n";
    return "  " + styled(contested_text(line, found.readings), Style::open) + "\n";
}

}  // namespace

std::string decision_text(DecisionToPrint const& decision) {
    auto text = styled(visible(decision.name), Style::bold) + "\n";
    if (!decision.title.empty()) text += visible(decision.title) + "\n";
    if (!decision.passage.empty()) text += visible("Transcribes " + decision.passage) + "\n";
    text += visible(in_words(decision.process.scenario())) + "\n";
    auto const alternatives = std::count_if(decision.outcomes.begin(), decision.outcomes.end(),
                                            [](OutcomeWithWay const& one) { return one.readings.empty(); });
    if (alternatives > 1) text += fmt::format("  one of {} alternative outcomes:\n", alternatives);

    std::string last_trace;
    std::size_t traces = 0;
    for (auto const& found : decision.outcomes) {
        text += outcome_line(decision, found);
        bool const permitted = found.readings.empty();
        if ((!permitted && decision.detail == Detail::rules) || traces == most_traces) continue;
        // A reading often changes nothing but the end.
        auto const explanation =
            explained(decision.process, found, decision.profile, decision.other_readings).explanation;
        auto const trace = trace_text(decision.process.scenario(), explanation.trace);
        if (trace == last_trace) {
            text += "    by the same steps\n";
            continue;
        }
        ++traces;
        text += trace;
        last_trace = trace;
        if (decision.detail == Detail::everything)
            text += explanation_text(decision.process.scenario(), explanation);
    }
    return text + "\n";
}

}  // namespace ssbroute::cli

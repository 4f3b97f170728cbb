#include "diagnosis/causes/expected_route.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <set>
#include <utility>
#include <variant>

#include "diagnosis/estate/similar_names.hpp"
#include "model/outcome_words.hpp"
#include "oracle/answer.hpp"
#include "oracle/explanation.hpp"
#include "routing/routes_in_scope.hpp"

namespace ssbroute::diagnosis {
namespace {

// Outcomes beyond these are not explained.
constexpr std::size_t most_outcomes = 8;
constexpr std::size_t most_suggestions = 8;

// Records whether the final choice from any table was the route with the wanted name.
class ChoiceRecorder final : public Observer {
public:
    explicit ChoiceRecorder(std::string_view wanted) : wanted_(wanted) {}

    void passed(Step const& step) override {
        if (std::holds_alternative<TableFound>(step.finding))
            in_earlier_table_ |= std::exchange(in_last_table_, false);
        // The route that MATCH-6 makes up has no name.
        if (auto const* choice = std::get_if<RouteChosen>(&step.finding))
            in_last_table_ = !wanted_.empty() && choice->route.name == wanted_;
    }

    // Returns the result for the run that has just ended, and resets it.
    bool take() {
        bool const chosen = in_earlier_table_ || in_last_table_;
        in_earlier_table_ = in_last_table_ = false;
        return chosen;
    }

private:
    std::string_view wanted_;
    bool in_earlier_table_ = false;
    bool in_last_table_ = false;
};

// Explains why the routes of `other` do not apply.
std::string why_this_table(Scenario const& scenario, std::string_view other) {
    auto const* origin = scenario.origin();
    if (origin == nullptr)
        return fmt::format("it is in {}, but incoming messages use the routes in msdb", other);
    return fmt::format("it is in {0}, but messages from {1} use the routes in {1}", other, origin->name);
}

// The tables that may be in scope: the sender's, and msdb's if the message loops back (LOOP-1).
std::vector<Database const*> tables_in_scope(Scenario const& scenario, RuleSet passed) {
    std::vector<Database const*> result;
    if (scenario.origin() != nullptr) result.push_back(scenario.origin());
    auto const* msdb = &scenario.instance().msdb();
    if (scenario.origin() == nullptr || (passed.contains(Rule::loop_1) && scenario.origin() != msdb))
        result.push_back(msdb);
    return result;
}

bool is_among(std::vector<Database const*> const& databases, Database const& one) {
    return std::find(databases.begin(), databases.end(), &one) != databases.end();
}

class Explainer {
public:
    Explainer(Scenario const& scenario, std::string_view name)
        : scenario_(scenario),
          name_(name),
          process_(scenario),
          scope_(tables_in_scope(scenario, rules_passed(process_))) {}

    ExpectedRoute run() {
        find_outcomes_using_route();
        explain_other_outcomes();
        for (auto const& database : scenario_.instance().databases()) explain_out_of_scope(database);
        bool const is_unknown = result_.taken_for.empty() && result_.reasons.empty();
        if (is_unknown) suggest_similar_routes();
        return std::move(result_);
    }

private:
    void find_outcomes_using_route() {
        ChoiceRecorder choice(name_);
        std::set<std::string> outcomes;
        explore(process_, {}, OtherReadings::left_out, choice, [&](WayTaken const& taken) {
            if (choice.take() && outcomes.size() < most_outcomes) outcomes.insert(as_done(taken.outcome));
        });
        result_.taken_for.assign(outcomes.begin(), outcomes.end());
    }

    void explain_other_outcomes() {
        std::set<std::pair<std::string, std::string>> reported;
        std::size_t explained = 0;
        for (auto const& found : answer_with_ways(process_, {}, OtherReadings::left_out)) {
            if (++explained > most_outcomes) return;
            auto const steps = trace(process_, found, {}, OtherReadings::left_out);
            for (auto const& why : explain(scenario_, found.outcome, steps).why_not)
                if (why.route == name_ && reported.insert({why.table, why.because}).second)
                    result_.reasons.push_back({why.table, why.route, why.rule, why.because});
            bool const used_no_table = std::none_of(
                steps.begin(), steps.end(), [](TraceStep const& step) { return step.table.has_value(); });
            if (used_no_table && reported.insert({"", ""}).second) explain_without_table(steps.front().rule);
        }
    }

    // ENABLED-2, ENABLED-3 and REPLY-1 end the process before any table is searched.
    void explain_without_table(Rule rule) {
        auto const words =
            rule == Rule::reply_1
                ? "a reply to a broker identifier on this server is delivered without using any route"
                : "Service Broker is disabled, so no route is used";
        result_.reasons.push_back({"", std::string(name_), rule, words});
    }

    void explain_out_of_scope(Database const& database) {
        auto const routes = database.routes.as_given();
        auto const found = std::find_if(routes.begin(), routes.end(),
                                        [&](Route const* route) { return route->name == name_; });
        if (found == routes.end()) return;
        // If another route with this name is used, this one needs no explanation.
        if (is_among(scope_, database) || !result_.taken_for.empty()) return;
        auto const rule = scenario_.origin() != nullptr ? Rule::scope_1 : Rule::scope_2;
        result_.reasons.push_back(
            {database.name, std::string(name_), rule, why_this_table(scenario_, database.name)});
    }

    void suggest_similar_routes() {
        result_.reasons.push_back({"", std::string(name_), std::nullopt, "no route has this name"});
        for (auto const& database : scenario_.instance().databases()) {
            for (auto const* route : database.routes.as_given()) {
                if (result_.alike.size() == most_suggestions) return;
                if (only_look_alike(route->name, name_))
                    result_.alike.push_back(
                        {database.name, route->name,
                         fmt::format("its name differs only in {}", difference(route->name, name_))});
                else if (differ_by_typing(route->name, name_))
                    result_.alike.push_back({database.name, route->name, "it has a similar name"});
                else if (route->remote_service_name && route->remote_service_name->text() == name_)
                    result_.alike.push_back(
                        {database.name, route->name, "it routes to a service with this name"});
            }
        }
    }

    Scenario const& scenario_;
    std::string_view name_;
    RoutingProcess process_;
    std::vector<Database const*> scope_;
    ExpectedRoute result_;
};

}  // namespace

ExpectedRoute expected_route(Scenario const& scenario, std::string_view name) {
    return Explainer(scenario, name).run();
}

}  // namespace ssbroute::diagnosis

#include "diagnosis/walk/decision.hpp"

#include <map>
#include <set>
#include <utility>

#include "oracle/exploration.hpp"

namespace ssbroute::diagnosis {
namespace {

class DecisionRecorder final : public Observer {
public:
    explicit DecisionRecorder(Message const& message)
        : start_{.identifier = message.to_broker_instance}, decision_(start_) {}

    void passed(Step const& step) override {
        auto& lookup = decision_.lookup;
        decision_.last_rule = step.rule;
        if (auto const* found = std::get_if<TableFound>(&step.finding)) lookup.table = found->database.name;
        // The route that MATCH-6 makes up is LOCAL and has no name.
        auto const* chosen = std::get_if<RouteChosen>(&step.finding);
        if (chosen != nullptr && !(chosen->route.name.empty() && chosen->route.address.is_local())) {
            // Only LOCATE-4 leads to a second choice in one table.
            if (lookup.route) second_choices_.emplace(choice_of(decision_), chosen->route.name);
            lookup.route = chosen->route;
        }
        if (step.rule >= Rule::match_4 && step.rule <= Rule::match_7) lookup.is_unnamed = true;
        if (step.rule != Rule::loop_1) return;
        auto const* taken = std::get<NextHop>(step.finding).identifier;
        if (taken != nullptr) decision_.identifier = *taken;
        decision_ = {.identifier = decision_.identifier, .looped = std::move(lookup)};
    }

    void handed_on(Step const& step) override {
        bool const has_reason = std::holds_alternative<ssbroute::Reason>(step.finding);
        auto const& given = decision_.identifier;
        if ((step.rule == Rule::choose_2 && has_reason) || (step.rule == Rule::match_6 && given) ||
            step.rule == Rule::locate_1 || step.rule == Rule::locate_3)
            decision_.misses_service = true;
        auto const& route = decision_.lookup.route;
        if (step.rule == Rule::locate_1 && has_reason)
            decision_.unlocated = given || !route ? given : route->broker_instance;
    }

    Decision finish(Outcome const& outcome) {
        decision_.outcome = outcome;
        if (std::holds_alternative<Send>(outcome) || std::holds_alternative<Forward>(outcome))
            fallbacks_.merge(second_choices_);
        second_choices_.clear();
        return std::exchange(decision_, start_);
    }

    // Call this after all decisions have finished.
    void add_fallback(Decision& decision) const {
        if (decision.last_rule != Rule::choose_5 || !decision.lookup.route) return;
        if (auto const found = fallbacks_.find(choice_of(decision)); found != fallbacks_.end())
            decision.fallback_route = found->second;
    }

private:
    using ChoiceKey = std::pair<bool, std::string>;  // whether it follows LOOP-1, and the route
    static ChoiceKey choice_of(Decision const& one) {
        return {one.looped.has_value(), one.lookup.route->name};
    }

    std::map<ChoiceKey, std::string> second_choices_;  // of the current decision, by first choice
    std::map<ChoiceKey, std::string> fallbacks_;       // the second choices that sent the message
    Decision start_;
    Decision decision_;
};

// Decisions with equal keys continue alike.
std::string key_of(Decision const& decision) {
    auto const& route = decision.lookup.route;
    return canonical(decision.outcome) + '\0' + (route ? route->name : "") + '\0' +
           (decision.identifier ? decision.identifier->canonical() : "");
}

}  // namespace

Expected<std::vector<Decision>> permitted_decisions(Scenario const& scenario, Limits const& limits,
                                                    Profile const& profile) {
    RoutingProcess process(scenario);
    DecisionRecorder recorder(scenario.message());
    std::vector<Decision> decisions;
    std::set<std::string> seen;
    auto const explored =
        explore_within(limits, process, profile, OtherReadings::left_out, recorder, [&](WayTaken const& way) {
            auto decision = recorder.finish(way.outcome);
            if (seen.insert(key_of(decision)).second) decisions.push_back(std::move(decision));
        });
    if (!explored) return tl::unexpected(explored.error());
    for (auto& one : decisions) recorder.add_fallback(one);
    return decisions;
}

}  // namespace ssbroute::diagnosis

#include "diagnosis/walk/decision.hpp"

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
        if (chosen != nullptr && !(chosen->route.name.empty() && chosen->route.address.is_local()))
            lookup.route = chosen->route;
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
        return std::exchange(decision_, start_);
    }

private:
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

Expected<std::vector<Decision>> permitted_decisions(Scenario const& scenario, Limits const& limits) {
    RoutingProcess process(scenario);
    DecisionRecorder recorder(scenario.message());
    std::vector<Decision> decisions;
    std::set<std::string> seen;
    auto const explored =
        explore_within(limits, process, {}, OtherReadings::left_out, recorder, [&](WayTaken const& way) {
            auto decision = recorder.finish(way.outcome);
            if (seen.insert(key_of(decision)).second) decisions.push_back(std::move(decision));
        });
    if (!explored) return tl::unexpected(explored.error());
    return decisions;
}

}  // namespace ssbroute::diagnosis

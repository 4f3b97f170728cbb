#include "diagnosis/walk/first_outcomes.hpp"

#include <utility>

#include "formats/status/known_status.hpp"

namespace ssbroute::diagnosis {
namespace {

class BriefTrace final : public Observer {
public:
    void passed(Step const& step) override {
        if (step.rule != Rule::expiry_1) recorder_.passed(step);
    }
    void handed_on(Step const& step) override { recorder_.handed_on(step); }
    [[nodiscard]] std::vector<TraceStep> const& steps() const { return recorder_.steps(); }

private:
    TraceRecorder recorder_;
};

std::vector<TraceStep> brief_trace(RoutingProcess& process, Profile const& profile, Way const& way) {
    BriefTrace observer;
    repeat(process, profile, OtherReadings::explored, way, observer);
    return observer.steps();
}

}  // namespace

Expected<std::vector<ExplainedOutcome>> first_outcomes(Scenario const& scenario, Profile const& profile,
                                                       Limits const& limits, bool lists_expired_routes) {
    RoutingProcess process(scenario);
    auto found = answer_with_ways_within(limits, process, profile);
    if (!found) return tl::unexpected(std::move(found.error()));
    std::vector<ExplainedOutcome> outcomes;
    for (auto& one : *found) {
        Explanation explanation;
        if (one.readings.empty() && outcomes.size() < most_explained_outcomes) {
            explanation.trace =
                lists_expired_routes ? trace(process, one, profile) : brief_trace(process, profile, one.way);
            explanation.transmission_status = expected_status(scenario, one.outcome, explanation.trace);
        }
        outcomes.push_back({std::move(one.outcome), one.readings, std::move(explanation)});
    }
    return outcomes;
}

}  // namespace ssbroute::diagnosis

#include "conformance/verdicts/reading_advice.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include "oracle/exploration.hpp"

namespace ssbroute::conformance {

ReadingAdvice::ReadingAdvice(OutcomeJudge const& judge)
    : judge_(judge), current_(fully_declared(judge.profile).answers) {}

void ReadingAdvice::add(Scenario const& scenario, Outcome const& outcome, OutcomeVerdict const& verdict) {
    if (verdict.kind == OutcomeVerdict::Kind::not_permitted) return;
    if (verdict.passed() && !may_fail(scenario, outcome)) return;
    auto evidence = Expectation(scenario, judge_.conventions).evidence(OneOutcome{outcome});
    if (!evidence) return;
    if (!verdict.passed()) {
        ++contested_[std::move(*evidence)];
        return;
    }
    for (auto const& reading : decision_readings)
        if (evidence->rules_out(PartialProfile::reversing(reading.mask, current_))) needed_ |= reading.mask;
    passing_.insert(std::move(*evidence));
}

void ReadingAdvice::add_unknown_record() { needed_ = fully_declared({}).fixed; }

// One exploration shows that most records pass under all answers that can still change.
bool ReadingAdvice::may_fail(Scenario const& scenario, Outcome const& outcome) {
    Answers changeable = 0;
    bool has_other_outcome = false;
    RoutingProcess process(scenario);
    Observer nobody;
    auto const explored = explore_within(
        judge_.limits, process, judge_.profile, OtherReadings::explored, nobody, [&](WayTaken const& taken) {
            auto const changed = answers_in(taken.deviations);
            if ((changed & needed_) != 0) return;
            changeable |= changed | readings_of_tolerance(scenario.instance(), taken.outcome);
            has_other_outcome = has_other_outcome || taken.outcome != outcome;
        });
    if (!explored) add_unknown_record();
    return (changeable & ~needed_) != 0 && has_other_outcome;
}

AdvisedReadings ReadingAdvice::best() const {
    AdvisedReadings found;
    if (contested_.empty()) return found;
    // A passing record can need a second change to make up for the first.
    Answers met = 0;
    for (auto const& evidence : passing_) met |= evidence.met;
    for (auto const& [evidence, records] : contested_) met |= evidence.met;
    for (auto const changed : combinations_of(met & ~needed_)) {
        auto const profile = current_ ^ changed;
        std::uint64_t passed = 0;
        for (auto const& [evidence, records] : contested_)
            if (evidence.allows(profile)) passed += records;
        bool const is_better = passed != found.records
                                   ? passed > found.records
                                   : std::popcount(changed) < std::popcount(found.changes.fixed);
        if (is_better && std::all_of(passing_.begin(), passing_.end(),
                                     [&](Evidence const& evidence) { return evidence.allows(profile); }))
            found = {PartialProfile::reversing(changed, current_), passed};
    }
    return found;
}

}  // namespace ssbroute::conformance

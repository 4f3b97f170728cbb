// Finds the answers to readings under which the most records of a decision log pass.
#pragma once

#include <cstdint>
#include <map>
#include <set>

#include "conformance/verdicts/outcome_verdict.hpp"

namespace ssbroute::conformance {

struct AdvisedReadings {
    /// The answers that differ from the judge's.
    PartialProfile changes = {};
    /// How many contested records pass with them.
    std::uint64_t records = 0;
};

/// Keeps only the distinct evidence, so its size does not grow with the log.
class ReadingAdvice {
public:
    explicit ReadingAdvice(OutcomeJudge const& judge);

    /// `verdict` is the judge's verdict on this record.
    void add(Scenario const& scenario, Outcome const& outcome, OutcomeVerdict const& verdict);
    /// For a passing record that could not be examined. It may fail under any change, so none is advised.
    void add_unknown_record();

    /// The fewest changes that let the most contested records pass, while every passing record still passes.
    [[nodiscard]] AdvisedReadings best() const;

private:
    bool may_fail(Scenario const& scenario, Outcome const& outcome);

    OutcomeJudge judge_;
    Answers current_;
    /// The readings whose current answer some passing record needs.
    Answers needed_ = 0;
    std::set<Evidence> passing_;
    std::map<Evidence, std::uint64_t> contested_;
};

}  // namespace ssbroute::conformance

// Enumerates the profiles that can change the result of an evaluation.
#pragma once

#include <bit>
#include <map>
#include <utility>

#include "conformance/verdicts/readings.hpp"

namespace ssbroute::conformance {

/// Visits the profiles with the fewest changes to `start` first. A result holds for every profile that agrees
/// on the readings that were consulted, so only those are changed next.
class ProfileSearch {
public:
    explicit ProfileSearch(Answers start) : start_(start) { add(start, 0); }

    [[nodiscard]] bool is_finished() const { return untried_.empty(); }
    [[nodiscard]] Answers current() const { return untried_.begin()->first.second; }

    /// Takes the readings that the evaluation of `current()` consulted, and returns the profiles that it
    /// covers. A finished search has covered each profile exactly once.
    PartialProfile advance(Answers consulted) {
        auto const answers = current();
        auto fixed = untried_.begin()->second;
        untried_.erase(untried_.begin());
        for (auto const& reading : all_readings) {
            if ((consulted & ~fixed & reading.mask) == 0) continue;
            fixed |= reading.mask;
            add(answers ^ reading.mask, fixed);
        }
        return PartialProfile::keeping(fixed, answers);
    }

    /// The readings that some untried profile changes.
    [[nodiscard]] Answers untried_changes() const {
        Answers changed = 0;
        for (auto const& one : untried_) changed |= one.first.second ^ start_;
        return changed;
    }

private:
    void add(Answers answers, Answers fixed) {
        untried_.emplace(std::pair(std::popcount(answers ^ start_), answers), fixed);
    }

    Answers start_;
    // For each number of changes and profile, the readings that no profile derived from it may change.
    std::map<std::pair<int, Answers>, Answers> untried_;
};

}  // namespace ssbroute::conformance

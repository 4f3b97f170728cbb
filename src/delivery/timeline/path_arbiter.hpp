// Enumerates the execution paths of a decision.
#pragma once

#include <cstddef>
#include <fmt/format.h>
#include <string>
#include <utility>
#include <vector>

#include "delivery/rules/reading_over_time.hpp"
#include "oracle/exploration.hpp"
#include "routing/arbiter.hpp"

namespace ssbroute::delivery {

/// Answers readings from the profile, and replays one combination of picks in each run.
class PathArbiter final : public Arbiter {
public:
    explicit PathArbiter(ProfileOverTime const& profile) : profile_(profile) {}

    std::size_t pick(Rule /*rule*/, std::size_t alternatives) override {
        if (alternatives == 1) return 0;
        if (asked_ == path_.size()) path_.emplace_back(0, alternatives);
        return path_[asked_++].first;
    }
    AnswerNumber answer(Reading reading) override { return profile_.answer(reading); }

    /// Whether a run has met a pick with several alternatives.
    [[nodiscard]] bool has_choice() const { return !path_.empty(); }

    /// Advances to the next combination of picks. Returns false after the last one.
    bool move_on() {
        asked_ = 0;
        while (!path_.empty()) {
            if (++path_.back().first < path_.back().second) return true;
            path_.pop_back();
        }
        return false;
    }

private:
    ProfileOverTime const& profile_;
    std::vector<std::pair<std::size_t, std::size_t>> path_;
    std::size_t asked_ = 0;
};

/// Whether the decision exceeds the limit of `decide`. Its paths are then too many to enumerate.
inline bool has_too_many_ways(Scenario const& scenario, ProfileOverTime const& profile) {
    RoutingProcess process(scenario);
    Observer nobody;
    return !explore_within({}, process, profile.decision, OtherReadings::left_out, nobody,
                           [](WayTaken const&) {});
}

inline std::string too_many_ways_text() {
    return fmt::format("there are more than {} ways to route a message", Limits().ways);
}

}  // namespace ssbroute::delivery

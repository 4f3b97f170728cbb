// What changes if one reading gets its other answer, and all the others keep their preferred one.
#pragma once

#include <array>
#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "conformance/verdicts/readings.hpp"
#include "formats/json/golden_json.hpp"
#include "formats/json/timelines/golden_timeline_json.hpp"

namespace ssbroute::conformance {

/// A golden case whose permitted outcomes or histories change.
struct ChangedCase {
    std::string id;
    bool is_required = true;
    /// The passage that a decision transcribes. Empty if none.
    std::string passage;
    /// The result under the preferred answer, and under the other one, in words.
    std::array<std::string, 2> results;
    /// What the passage says, if that is not the preferred result.
    std::string departure = {};
    /// What another passage says about the same case, if it disagrees.
    std::string contradiction = {};
};

struct ReadingImpact {
    AnyReading reading;
    /// Timelines for a reading over time, and decisions otherwise.
    std::vector<ChangedCase> changed = {};

    [[nodiscard]] bool is_over_time() const;
    [[nodiscard]] std::size_t required_count() const;
    /// The distinct passages of the changed cases.
    [[nodiscard]] std::vector<std::string> passages() const;
};

/// The impact of each reading, computed by the oracle or the simulator.
std::vector<ReadingImpact> impact_of(std::span<AnyReading const> wanted,
                                     std::span<formats::GoldenCase const> decisions,
                                     std::span<formats::GoldenTimeline const> timelines);

}  // namespace ssbroute::conformance

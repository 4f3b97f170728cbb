// Finds the readings under which a response is correct, for both decisions and timelines.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "conformance/verdicts/readings.hpp"

namespace ssbroute::conformance {

/// The combinations of answers that are consistent with a response. `met` is the set of readings that the
/// case depends on.
struct Evidence {
    Answers met = 0;
    std::vector<Answers> allowed;  // sorted; within `met`

    [[nodiscard]] bool allows(Answers profile) const {
        return std::binary_search(allowed.begin(), allowed.end(), profile & met);
    }
    /// Whether no combination agrees with these answers.
    [[nodiscard]] bool rules_out(PartialProfile const& given) const {
        return std::all_of(allowed.begin(), allowed.end(), [&](Answers answers) {
            return given.conflicts_with({met, answers}) != 0;
        });
    }

    friend bool operator==(Evidence const&, Evidence const&) = default;
    // Emscripten's std::vector has no operator<=>.
    friend bool operator<(Evidence const& a, Evidence const& b) {
        return a.met != b.met ? a.met < b.met : a.allowed < b.allowed;
    }
};

/// Every combination of answers to these readings, in ascending order.
std::vector<Answers> combinations_of(Answers met);

/// `part`: a set that has only permitted members, but not all of them.
enum class Fit : std::uint8_t { wrong, part, right };

/// How well one response fits under each combination of answers.
class ReadingFit {
public:
    /// `fit_under` depends on no reading outside `met`.
    ReadingFit(Answers met, std::function<Fit(Answers)> const& fit_under);
    /// Finds the readings that matter by watching which ones `fit_under` consults.
    static ReadingFit explore(std::function<Fit(delivery::ProfileOverTime const&)> const& fit_under);

    /// Consults the readings that matter, so that `explore` can build on this fit.
    [[nodiscard]] Fit under(delivery::ProfileOverTime profile) const;
    /// The fewest changes to `preferred` that agree with `declared` and give at least this fit.
    [[nodiscard]] std::optional<PartialProfile> nearest(Fit least, PartialProfile const& declared,
                                                        Answers preferred) const;
    /// Every set of such changes that has no sufficient subset, the smallest first.
    [[nodiscard]] std::vector<PartialProfile> minimal_changes(Fit least, PartialProfile const& declared,
                                                              Answers preferred) const;
    /// Whether the response is right under some combination of answers.
    [[nodiscard]] bool can_be_right() const { return nearest(Fit::right, {}, 0).has_value(); }
    /// Returns nullopt if the response is right under all readings, or under none.
    [[nodiscard]] std::optional<Evidence> evidence() const;

private:
    Answers met_;
    std::vector<std::pair<Answers, Fit>> fits_;
};

}  // namespace ssbroute::conformance

// Random scenarios or timelines against an implementation, and the smallest ones at which it is wrong.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "conformance/protocol/implementation.hpp"
#include "conformance/verdicts/profile.hpp"
#include "conformance/verdicts/tally.hpp"
#include "conformance/verdicts/verdict.hpp"
#include "formats/json/json_text.hpp"

namespace ssbroute::conformance {

struct FuzzOptions {
    std::string command;
    Subject subject = Subject::scenario;
    /// Crashes are looked for: none is one too many.
    Implementation::Limits limits{.faults_at_first = std::numeric_limits<std::size_t>::max()};
    PartialProfile declared;
    delivery::Timing timing = {};
    /// Whether to draw optional scenarios too.
    bool with_optional = false;
    /// An unsupported case fails the run.
    bool is_strict = true;
    std::size_t cases = 10'000;
    /// The first case is that of the seed itself; the others have seeds drawn from it. Each is repeated with
    /// its own seed and one case.
    std::uint64_t seed = 0;
    std::optional<std::chrono::milliseconds> time;
    /// Whether to go on after a disagreement, for others.
    enum class AfterDisagreement : std::uint8_t { go_on, stop } after_disagreement = AfterDisagreement::go_on;
};

/// A case with a wrong answer, shrunk for as long as the implementation was wrong in the same way.
struct Disagreement {
    std::uint64_t seed;
    /// A golden group with the one case, ready for the corpus.
    formats::OrderedJson group;
    /// "3 routes" or "4 events".
    std::string size;
    Judgement judgement;
    std::string error_tail;
};

struct FuzzResult {
    Identity implementation;
    std::size_t asked = 0;
    Tally tally;
    /// Answers with the verdict of a failure, shown below or not.
    std::size_t wrong = 0;
    /// One for each verdict and set of rules: those that a scenario passes, or the one that a history breaks.
    std::vector<Disagreement> disagreements;
    /// Cases are named by their seeds.
    ReadingProfile profile;
    /// Why the run ended early, as a phrase that follows "the implementation".
    std::optional<std::string> abandoned;
};

struct FuzzWatcher {
    std::function<void(std::size_t asked, std::size_t wrong)> progress;
    std::function<void(Disagreement const&)> found;
};

/// Asks until there were enough cases, the time is over or `stop` is requested. A Fault if the implementation
/// does not start.
OrFault<FuzzResult> fuzz(FuzzOptions const& options, Stop const& stop, FuzzWatcher const& watcher);

}  // namespace ssbroute::conformance

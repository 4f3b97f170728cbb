// Decides which cases to repeat, so that a list of known failures is stable for a router that picks at
// random.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "conformance/verdicts/known_list.hpp"
#include "conformance/verdicts/run_status.hpp"

namespace ssbroute::conformance {

inline constexpr std::size_t sampling_rounds = 30;

enum class Sampled : std::uint8_t {
    /// To check a list: the cases that did better than their line.
    listed_cases,
    /// To write a list.
    all_cases,
};

struct SampleRequest {
    /// The index of the case in the run.
    std::size_t place;
    /// False if the case is sent only to complete a sequence.
    bool is_judged;
};

struct PlannedRound {
    std::vector<SampleRequest> requests;
    /// This round and those that are expected to follow, for showing progress.
    std::size_t rounds_left = 1;
};

class SamplingPlan {
public:
    /// `listed` must outlive the plan.
    SamplingPlan(Sampled sampled, ListedVerdicts const& listed) : sampled_(sampled), listed_(listed) {}

    /// `run` includes the replies of the earlier rounds. Sampling ends early unless some answer varies.
    std::optional<PlannedRound> next_round(RunStatus const& run);

private:
    Sampled sampled_;
    ListedVerdicts const& listed_;
    std::size_t rounds_ = 0;
    std::size_t repeated_cases_ = 0;
};

/// Whether some case got different replies.
bool has_varied(RunStatus const& run);

}  // namespace ssbroute::conformance

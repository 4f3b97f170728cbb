// Judges a recorded history by spec/histories.md.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>

#include "delivery/judge/check.hpp"
#include "delivery/judge/coverage.hpp"
#include "delivery/rules/reading_over_time.hpp"
#include "delivery/timeline/observation.hpp"
#include "delivery/timeline/timeline.hpp"

namespace ssbroute::delivery {
namespace judge {
class Validator;
}

/// Validates a history in one pass, without a search and without running the simulator. Memory grows with the
/// number of messages and of the instants at which acknowledgements leave. The timeline must outlive the
/// judge.
class Judge {
public:
    Judge(Timeline const& timeline, ProfileOverTime const& profile, JudgeOptions options = {});
    ~Judge();
    /// Continues independently from the same state, in time proportional to it. Both add to one `work`.
    Judge(Judge const& other);
    Judge& operator=(Judge const&) = delete;

    /// Validates the next step. Returns false once the history is known to be wrong.
    bool accept_step(Observation const& step);
    [[nodiscard]] Check finish();
    /// Finishes the history. Returns nothing unless it is permitted. Needs the checks of deliveries.
    [[nodiscard]] std::optional<Coverage> coverage();
    /// The effort so far, in the units of `Chronology::work`.
    [[nodiscard]] std::size_t work() const;

private:
    std::unique_ptr<judge::Validator> validator_;
    std::size_t place_ = 0;
    std::optional<Check> check_;
};

Check check(Timeline const& timeline, ProfileOverTime const& profile, History const& history,
            JudgeOptions options = {});

}  // namespace ssbroute::delivery

// A replay plays a golden decision and its variations against one running instance.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/generation/scenario_parts.hpp"
#include "delivery/timeline/timeline.hpp"

namespace ssbroute::conformance::replays {

/// Its id is `derived/timelines/replay/GOLDEN/WORD+WORD`.
struct Replay {
    std::string golden_id;
    /// `as-reply` and `long-name`, in this order, change the golden decision. The variations follow.
    std::vector<std::string> words;

    /// Checks only the form of the id.
    static std::optional<Replay> with_id(std::string_view id);
    [[nodiscard]] std::string id() const;
    [[nodiscard]] std::string title() const;
    /// The normalized scenario, if the golden decision exists.
    [[nodiscard]] std::optional<generation::ScenarioParts> scenario() const;
    /// Nothing if the replay is not valid.
    [[nodiscard]] std::optional<delivery::Timeline> timeline() const;
    /// With one word removed, or replaced by `plain`. Not all of them are valid.
    [[nodiscard]] std::vector<Replay> simpler() const;
};

/// The ids of the suite's replays, from replays.txt.
std::vector<std::string> listed_ids();

}  // namespace ssbroute::conformance::replays

namespace ssbroute::embedded {

std::string timeline_replays();

}  // namespace ssbroute::embedded

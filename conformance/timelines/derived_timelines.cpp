#include "conformance/timelines/derived_timelines.hpp"

#include <algorithm>
#include <utility>

#include "conformance/generation/timelines/row_script.hpp"
#include "conformance/replay/replays.hpp"
#include "formats/json/timelines/timeline_json.hpp"

namespace ssbroute::conformance {

namespace rows = generation::rows;
using replays::Replay;

std::vector<std::string> derived_timeline_ids() {
    auto ids = rows::listed_ids();
    for (auto& id : replays::listed_ids()) ids.push_back(std::move(id));
    return ids;
}

bool names_derived_timeline(std::string const& id) {
    auto const replay = Replay::with_id(id);
    return replay ? replay->timeline().has_value() : rows::row_with_id(id).has_value();
}

delivery::Seconds longest_wait_for(DeclaredParameters const& declared, delivery::Timing timing) {
    // A row's activity lasts as long as the wait, so its history grows with it.
    constexpr delivery::Seconds limit = 3600;
    auto const own = formats::read_parameters(formats::Json(declared)).value();
    auto longest = std::max(own.match_again_after, rows::Pace().longest_wait);
    for (auto const wait : own.resend_after) longest = std::max(longest, wait);
    return std::min(limit,
                    longest + timing.network_timeout + std::max<delivery::Seconds>(timing.tolerance - 1, 0));
}

formats::GoldenTimeline derived_timeline(std::string const& id, delivery::Seconds longest_wait) {
    auto const made = [&](std::string title, std::string const& section, delivery::Timeline timeline,
                          std::vector<delivery::RuleOverTime> rules) -> formats::GoldenTimeline {
        formats::Json json = formats::write_timeline(timeline);
        return {id,
                std::move(title),
                "conformance/timelines.md, " + section,
                std::move(timeline),
                std::move(json),
                std::move(rules),
                {},
                {}};
    };
    if (auto const replay = Replay::with_id(id))
        return made(replay->title(), "Replayed decisions", replay->timeline().value(), {});
    auto const row = rows::row_with_id(id).value();
    return made(title_of(row), "Derived timelines", timeline_of(row, {longest_wait}), rules_of(row));
}

std::vector<std::string> simpler_timeline_ids(std::string const& id) {
    std::vector<std::string> ids;
    if (auto const row = rows::row_with_id(id))
        for (auto const& one : rows::simpler(*row)) ids.push_back(id_of(one));
    if (auto const replay = Replay::with_id(id))
        for (auto const& one : replay->simpler())
            if (one.timeline()) ids.push_back(one.id());
    return ids;
}

}  // namespace ssbroute::conformance

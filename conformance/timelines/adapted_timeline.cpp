#include "conformance/timelines/adapted_timeline.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "delivery/judge/chronology.hpp"
#include "formats/json/timelines/timeline_json.hpp"

namespace ssbroute::conformance {
namespace {

// The judge requires a delivery after the longest wait and its grace, or twice that with several targets.
// Returns 0 if the waits are unchanged, because the timeline was written for those.
delivery::Seconds quiet_period_for(delivery::Parameters const& own, delivery::Parameters const& original) {
    if (own.match_again_after == original.match_again_after && own.resend_after == original.resend_after)
        return 0;
    auto longest = own.match_again_after == original.match_again_after ? 0 : own.match_again_after;
    if (own.resend_after != original.resend_after)
        for (auto const wait : own.resend_after) longest = std::max(longest, wait);
    return 2 * (longest + delivery::judge::grace);
}

UtcTime start_of_quiet_period(delivery::Timeline const& timeline) {
    auto const& events = timeline.events();
    auto const last = std::find_if(events.rbegin(), events.rend(), [](delivery::Event const& one) {
        return !std::holds_alternative<delivery::Advance>(one.kind);
    });
    return last == events.rend() ? timeline.start() : last->at;
}

void extend_to(formats::Json& events, UtcTime end) {
    if (events.empty() || events.back()["event"] != "advance") events.push_back({{"event", "advance"}});
    events.back()["at"] = end.text();
}

}  // namespace

formats::Json adapted(formats::Json timeline, DeclaredParameters const& declared) {
    if (declared.empty()) return timeline;
    auto const original = formats::read_timeline(timeline).value();
    for (auto const& [name, value] : declared) timeline["parameters"][name] = value;
    auto& events = timeline["events"];
    if (auto const mode = declared.find("acknowledgements");
        mode != declared.end() && mode->second == "at-once")
        std::erase_if(events.get_ref<formats::Json::array_t&>(),
                      [](formats::Json const& one) { return one["event"] == "acknowledge"; });

    auto const changed = formats::read_timeline(timeline).value();
    auto const quiet_period = quiet_period_for(changed.parameters(), original.parameters());
    auto const needed = std::min(start_of_quiet_period(changed).after_seconds(quiet_period),
                                 delivery::never().after_seconds(-1));
    if (auto const end = std::max(original.end(), needed); changed.end() < end) extend_to(events, end);
    return timeline;
}

formats::GoldenTimeline adapted(formats::GoldenTimeline golden, DeclaredParameters const& declared) {
    if (declared.empty()) return golden;
    golden.timeline_json = adapted(std::move(golden.timeline_json), declared);
    auto timeline = formats::read_timeline(golden.timeline_json).value();
    if (formats::write_timeline(timeline) == formats::write_timeline(golden.timeline)) return golden;
    golden.timeline = std::move(timeline);
    golden.permitted.clear();
    golden.otherwise.clear();
    return golden;
}

}  // namespace ssbroute::conformance

#include "conformance/timelines/adapted_timeline.hpp"

#include <algorithm>
#include <utility>

#include "delivery/judge/chronology.hpp"
#include "formats/json/timelines/timeline_json.hpp"

namespace ssbroute::conformance {
namespace {

// The earliest end at which the retries after the last event are due.
UtcTime end_of_quiet_period(delivery::Timeline const& timeline) {
    constexpr delivery::Seconds five_minutes = 300;
    auto longest = timeline.parameters().match_again_after;
    for (auto const wait : timeline.parameters().resend_after) longest = std::max(longest, wait);
    return delivery::judge::start_of_quiet_period(timeline).after_seconds(
        std::max(five_minutes, longest + delivery::judge::grace));
}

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

// The judge's deadlines are this much later than with the default times.
delivery::Seconds extra_time_for(delivery::Timing timing) {
    return timing.network_timeout +
           std::max<delivery::Seconds>(timing.tolerance - delivery::Timing().tolerance, 0);
}

void extend_to(formats::Json& events, UtcTime end) {
    if (events.empty() || events.back()["event"] != "advance") events.push_back({{"event", "advance"}});
    events.back()["at"] = end.text();
}

}  // namespace

formats::Json adapted(formats::Json timeline, DeclaredParameters const& declared, delivery::Timing timing) {
    auto const original = formats::read_timeline(timeline).value();
    for (auto const& [name, value] : declared) timeline["parameters"][name] = value;
    auto& events = timeline["events"];
    if (auto const mode = declared.find("acknowledgements");
        mode != declared.end() && mode->second == "at-once")
        std::erase_if(events.get_ref<formats::Json::array_t&>(),
                      [](formats::Json const& one) { return one["event"] == "acknowledge"; });

    auto const changed = formats::read_timeline(timeline).value();
    auto const quiet_period = quiet_period_for(changed.parameters(), original.parameters());
    auto const needed = std::max(end_of_quiet_period(changed),
                                 delivery::judge::start_of_quiet_period(changed).after_seconds(quiet_period));
    auto const end = std::min(std::max(original.end(), needed).after_seconds(extra_time_for(timing)),
                              delivery::never().after_seconds(-1));
    if (changed.end() < end) extend_to(events, end);
    return timeline;
}

formats::GoldenTimeline adapted(formats::GoldenTimeline golden, DeclaredParameters const& declared,
                                delivery::Timing timing) {
    if (declared.empty() && extra_time_for(timing) == 0 &&
        end_of_quiet_period(golden.timeline) <= golden.timeline.end())
        return golden;
    golden.timeline_json = adapted(std::move(golden.timeline_json), declared, timing);
    auto timeline = formats::read_timeline(golden.timeline_json).value();
    if (formats::write_timeline(timeline) == formats::write_timeline(golden.timeline)) return golden;
    golden.timeline = std::move(timeline);
    golden.permitted.clear();
    golden.otherwise.clear();
    return golden;
}

}  // namespace ssbroute::conformance

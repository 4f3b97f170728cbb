#include "conformance/timelines/adapted_timeline.hpp"

#include <algorithm>
#include <utility>

#include "delivery/judge/chronology.hpp"
#include "formats/json/timelines/timeline_json.hpp"

namespace ssbroute::conformance {
namespace {

delivery::Seconds quiet_period(delivery::Timeline const& timeline) {
    return delivery::judge::longest_wait_of(timeline.parameters()) + delivery::judge::grace;
}

// A message that waits for a send window or a pin is due after two quiet periods.
UtcTime required_end(delivery::Timeline const& timeline) {
    return delivery::judge::start_of_quiet_period(timeline).after_seconds(2 * quiet_period(timeline));
}

// Listed histories are written for their timeline's end, which is five minutes after the last event.
bool keeps_its_end(formats::GoldenTimeline const& golden) {
    constexpr delivery::Seconds five_minutes = 300;
    auto const pause =
        std::clamp(five_minutes, quiet_period(golden.timeline), 2 * quiet_period(golden.timeline));
    return !golden.permitted.empty() &&
           delivery::judge::start_of_quiet_period(golden.timeline).after_seconds(pause) <=
               golden.timeline.end();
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

formats::Json with_parameters(formats::Json timeline, DeclaredParameters const& declared) {
    for (auto const& [name, value] : declared) timeline["parameters"][name] = value;
    if (auto const mode = declared.find("acknowledgements");
        mode != declared.end() && mode->second == "at-once")
        std::erase_if(timeline["events"].get_ref<formats::Json::array_t&>(),
                      [](formats::Json const& one) { return one["event"] == "acknowledge"; });
    return timeline;
}

}  // namespace

formats::Json adapted(formats::Json timeline, DeclaredParameters const& declared, delivery::Timing timing) {
    auto const original_end = formats::read_timeline(timeline).value().end();
    timeline = with_parameters(std::move(timeline), declared);
    auto const changed = formats::read_timeline(timeline).value();
    auto const end =
        std::min(std::max(original_end, required_end(changed)).after_seconds(extra_time_for(timing)),
                 delivery::never().after_seconds(-1));
    if (changed.end() < end) extend_to(timeline["events"], end);
    return timeline;
}

bool is_adapted(delivery::Timeline const& timeline, DeclaredParameters const& declared,
                delivery::Timing timing) {
    return declared.empty() && extra_time_for(timing) == 0 && required_end(timeline) <= timeline.end();
}

formats::GoldenTimeline adapted(formats::GoldenTimeline golden, DeclaredParameters const& declared,
                                delivery::Timing timing) {
    if (is_adapted(golden.timeline, declared, timing)) return golden;
    if (extra_time_for(timing) == 0 && keeps_its_end(golden)) {
        auto json = with_parameters(golden.timeline_json, declared);
        if (declared.empty() || formats::write_timeline(formats::read_timeline(json).value()) ==
                                    formats::write_timeline(golden.timeline)) {
            golden.timeline_json = std::move(json);
            return golden;
        }
    }
    golden.timeline_json = adapted(std::move(golden.timeline_json), declared, timing);
    golden.timeline = formats::read_timeline(golden.timeline_json).value();
    golden.permitted.clear();
    golden.otherwise.clear();
    return golden;
}

}  // namespace ssbroute::conformance

#include "diagnosis/map/map_words.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>

#include "text/phrases.hpp"

namespace ssbroute::picture {
namespace {

std::string abridged(Labels const& labels) {
    if (labels.size() <= 3) return fmt::format("{}", fmt::join(labels, ", "));
    return fmt::format("{}, {} and {} more", *labels.begin(), *std::next(labels.begin()), labels.size() - 2);
}

void add_detail(Caption& caption, std::string_view noun, Labels const& labels) {
    if (labels.empty()) return;
    caption.details.push_back(fmt::format("{} {}", inflected(labels.size(), noun), abridged(labels)));
}

Caption verdict_caption(diagnosis::Verdict verdict) {
    if (verdict == diagnosis::Verdict::arrives) return {"Arrives", {}, arrives_tone};
    if (verdict == diagnosis::Verdict::blocked) return {"Blocked", {}, blocked_tone};
    return {"Cannot tell", {}, unknown_tone};
}

Caption result_caption(MapTrip const& trip, MapHop const& hop) {
    switch (hop.result) {
        case diagnosis::HopResult::passed_on: return {"Sent"};
        case diagnosis::HopResult::delivered:
            return {"Reaches " + abridged(hop.receivers),
                    {},
                    trip.verdict == diagnosis::Verdict::arrives ? arrives_tone : plain_tone};
        case diagnosis::HopResult::blocked: return verdict_caption(diagnosis::Verdict::blocked);
        case diagnosis::HopResult::unknown: break;
    }
    return verdict_caption(diagnosis::Verdict::cannot_tell);
}

}  // namespace

Caption caption_of(MapTrip const& trip) {
    auto caption = verdict_caption(trip.verdict);
    caption.title += fmt::format(": {} from {}", abridged(trip.services), abridged(trip.origins));
    if (trip.messages > 1) caption.details.push_back(fmt::format("{} messages", trip.messages));
    return caption;
}

Caption caption_of(MapServer const& server) {
    Caption caption{abridged(server.names)};
    if (server.names.size() > 1) caption = {fmt::format("{} servers", server.names.size()), {caption.title}};
    add_detail(caption, "database", server.databases);
    if (server.presence == Presence::not_given) {
        caption.details.emplace_back("not given");
        caption.tone = unknown_tone;
    }
    return caption;
}

Caption caption_of(MapTrip const& trip, MapHop const& hop) {
    auto caption = result_caption(trip, hop);
    if (hop.cause) caption.title += fmt::format(" [{}]", *hop.cause + 1);
    add_detail(caption, "route", hop.routes);
    if (!hop.tables.empty()) caption.details.push_back("in " + abridged(hop.tables));
    return caption;
}

Caption cause_caption(MapTrip const& trip, std::size_t cause) {
    auto const& messages = trip.causes[cause].messages;
    auto text = fmt::format("[{}] {}", cause + 1, *messages.begin());
    if (messages.size() > 1) text += fmt::format(" ({} more like this.)", messages.size() - 1);
    return {text, {}, trip.causes[cause].blocks ? blocked_tone : unknown_tone};
}

std::string other_servers_title(EstateMap const& map) {
    return map.trips.empty() ? "Servers" : "Other servers";
}

std::vector<std::string> footnotes(EstateMap const& map) {
    std::vector<std::string> notes;
    if (map.omitted_trips > 0)
        notes.push_back(
            fmt::format("Paths not shown: {}. Ask about one service to see its path.", map.omitted_trips));
    if (std::any_of(map.trips.begin(), map.trips.end(),
                    [](MapTrip const& trip) { return trip.verdict == diagnosis::Verdict::arrives; }))
        notes.emplace_back(diagnosis::not_checked);
    return notes;
}

}  // namespace ssbroute::picture

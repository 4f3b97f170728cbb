// Each trip is a grid with a column for each server. Consecutive hops share a row, so arrows never cross.
#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <string_view>
#include <vector>

#include "diagnosis/map/map_formats.hpp"
#include "diagnosis/map/map_words.hpp"
#include "formats/picture/escape.hpp"
#include "formats/picture/svg_blocks.hpp"

namespace ssbroute::picture {
namespace {

constexpr double map_margin = 18;
constexpr double server_width = 236;
constexpr double server_gap = 44;
constexpr double inset = 10;
constexpr double hop_width = server_width - 2 * inset;
constexpr double icon_width = 24;
constexpr double arrow_level = 34;  // below the top of a hop

constexpr Font trip_font{Face::bold, 16};
constexpr Font title_font{Face::bold, 13.5};
constexpr Font cause_font{Face::proportional, 13.5};
constexpr Font detail_font{Face::proportional, 12};

// Colors are declared twice. The first value is a fallback for viewers without CSS variables.
constexpr std::string_view map_style = R"(<style>
.ssbroute-map{--i:var(--ssbroute-ink,#1d2227);--p:var(--ssbroute-paper,#fff);--a:var(--ssbroute-arrives,#17703a);--b:var(--ssbroute-blocked,#a8261b);--u:var(--ssbroute-unknown,#7d5a00);color:#1d2227;color:var(--i)}
@media (prefers-color-scheme:dark){.ssbroute-map{--i:var(--ssbroute-ink,#e6e4df);--p:var(--ssbroute-paper,#1b1f23);--a:var(--ssbroute-arrives,#7cc79a);--b:var(--ssbroute-blocked,#ff9d92);--u:var(--ssbroute-unknown,#e2bd62)}}
.ssbroute-map .arrives{color:#17703a;color:var(--a)}
.ssbroute-map .blocked{color:#a8261b;color:var(--b)}
.ssbroute-map .unknown{color:#7d5a00;color:var(--u)}
.ssbroute-map text{font-family:system-ui,-apple-system,"Segoe UI",Roboto,Arial,"Liberation Sans",sans-serif;font-size:13.5px;fill:currentColor}
.ssbroute-map .trip-title{font-size:16px;font-weight:600}
.ssbroute-map .title{font-weight:600}
.ssbroute-map .detail{font-size:12px;opacity:.85}
.ssbroute-map .leg{font-size:10px;letter-spacing:.06em;text-transform:uppercase;opacity:.85}
.ssbroute-map .paper,.ssbroute-map .chip{fill:#fff;fill:var(--p)}
.ssbroute-map .chip,.ssbroute-map .box{stroke:currentColor}
.ssbroute-map .box,.ssbroute-map .tint{fill:currentColor;fill-opacity:.06}
.ssbroute-map .plain .chip,.ssbroute-map .plain .box{stroke-opacity:.3}
.ssbroute-map .blocked .chip{stroke-width:2.5}
.ssbroute-map .unknown .box{fill-opacity:0;stroke-width:1.5;stroke-dasharray:6 4}
.ssbroute-map .line{fill:none;stroke:currentColor;stroke-width:2;stroke-linecap:round;stroke-linejoin:round}
.ssbroute-map .return{stroke-dasharray:3 6}
</style>
)";

// Icons are 16 units square.
constexpr std::string_view server_icon = "M1 2h14v5H1zM1 10h14v5H1z";
constexpr std::string_view cross_icon = "M3 3l10 10M13 3L3 13";

std::string_view icon_of(Tone const& tone, std::string_view otherwise = {}) {
    if (tone.name == arrives_tone.name) return "M2 9l4 4 8-10";
    if (tone.name == blocked_tone.name) return cross_icon;
    if (tone.name == unknown_tone.name) return "M4 5a4 3.5 0 1 1 5 3.4Q8 9 8 11M8 15v.1";
    return otherwise;
}

std::string stroke(std::string_view path) { return fmt::format(R"(<path class="line" d="{}"/>)", path); }

std::string toned(std::string_view css, Tone const& tone, std::string_view content) {
    return fmt::format("<g class=\"{} {}\">{}</g>\n", css, tone.name, content);
}

Block titled(std::string_view icon, std::string_view text, std::string_view css, Font font, double room) {
    if (icon.empty()) return paragraph(text, css, font, room);
    auto const words = paragraph(text, css, font, room - icon_width);
    return {at(0, font.size - 13, stroke(icon)) + at(icon_width, 0, words.svg), room, words.height};
}

Block caption_block(Caption const& caption, std::string_view icon, double room) {
    std::vector<Block> lines{titled(icon_of(caption.tone, icon), caption.title, "title", title_font, room)};
    for (auto const& detail : caption.details)
        lines.push_back(paragraph(detail, "detail", detail_font, room));
    return stacked(lines, 1);
}

double column_left(std::size_t server) { return static_cast<double>(server) * (server_width + server_gap); }

// --- hops ---

using HopRow = std::vector<MapHop const*>;

bool continues(HopRow const& row, MapHop const& hop) {
    auto const& last = *row.back();
    bool const turns_around = hop.to && (*hop.to > hop.from) != (hop.from > last.from);
    return last.result == diagnosis::HopResult::passed_on && last.leg == hop.leg && last.to == hop.from &&
           !turns_around;
}

std::vector<HopRow> rows_of(MapTrip const& trip) {
    std::vector<HopRow> rows;
    for (auto const& hop : trip.hops) {
        auto const row =
            std::find_if(rows.begin(), rows.end(), [&](HopRow const& one) { return continues(one, hop); });
        (row == rows.end() ? rows.emplace_back() : *row).push_back(&hop);
    }
    return rows;
}

// Coordinates are relative to the hop's box. A blocked arrow ends in a cross before it reaches the server.
std::string hop_arrow(MapHop const& hop) {
    if (!hop.to) return "";
    bool const is_blocked = hop.result == diagnosis::HopResult::blocked;
    double const direction = *hop.to > hop.from ? 1 : -1;
    double const start = direction > 0 ? hop_width : 0;
    double const end = start + column_left(*hop.to) - column_left(hop.from) -
                       direction * (hop_width + (is_blocked ? 34 : 2));
    auto const head = is_blocked
                          ? at(end + 10 * direction - 8, -8, stroke(cross_icon))
                          : at(end, 0, stroke(fmt::format("M{0:.0f} -5L0 0L{0:.0f} 5", -7 * direction)));
    return at(0, arrow_level,
              fmt::format(R"(<path class="line{}" d="M{:.0f} 0H{:.0f}"/>{})",
                          hop.leg == diagnosis::Leg::message ? "" : " return", start, end, head));
}

Block hop_block(MapTrip const& trip, MapHop const& hop) {
    auto const caption = caption_of(trip, hop);
    auto const room = hop_width - 2 * inset;
    auto const text =
        stacked({paragraph(id(hop.leg), "leg", detail_font, room), caption_block(caption, {}, room)}, 1);
    auto const height = text.height + inset + 2;
    auto const name =
        fmt::format("{} at {}: {}", id(hop.leg), caption_of(trip.servers[hop.from]).title, caption.title);
    return {
        fmt::format("<g class=\"hop {}\" data-answer=\"{}\" data-hop=\"{}\"><title>{}</title>{}{}{}</g>\n",
                    caption.tone.name, trip.answer, hop.path_index, for_xml(name), hop_arrow(hop),
                    rectangle("chip", hop_width, height, 7), at(inset, inset / 2, text.svg)),
        hop_width, height};
}

Block hop_grid(MapTrip const& trip) {
    std::vector<Block> rows;
    for (auto const& hops : rows_of(trip)) {
        auto& row = rows.emplace_back();
        for (auto const* hop : hops) {
            auto const block = hop_block(trip, *hop);
            row.svg += at(column_left(hop->from) + inset, 0, block.svg);
            row.height = std::max(row.height, block.height);
        }
    }
    return stacked(rows, inset);
}

// --- servers and trips ---

Block server_columns(std::vector<MapServer> const& servers, Block const& hops) {
    std::vector<Block> headers;
    double top = 0;
    for (auto const& server : servers) {
        headers.push_back(caption_block(caption_of(server), server_icon, hop_width));
        top = std::max(top, headers.back().height + 2 * inset);
    }
    bool const has_hops = hops.height > 0;
    Block result{"", column_left(servers.size()) - server_gap, has_hops ? top + hops.height + inset : top};
    for (std::size_t i = 0; i < servers.size(); ++i) {
        auto content = rectangle("box", server_width, result.height, 10) + at(inset, inset, headers[i].svg);
        if (has_hops && servers[i].presence == Presence::not_reached)
            content += at(inset, top + inset,
                          paragraph("Has the target service.", "detail", detail_font, hop_width).svg);
        result.svg += at(column_left(i), 0, toned("server", caption_of(servers[i]).tone, content));
    }
    result.svg += at(0, top, hops.svg);
    return result;
}

Block cause_block(Caption const& cause, double room) {
    auto const text = paragraph(cause.title, "words", cause_font, room - 2 * inset);
    auto const height = text.height + 2 * inset;
    return {toned("callout", cause.tone, rectangle("tint", room, height, 7) + at(inset, inset, text.svg)),
            room, height};
}

Block trip_block(MapTrip const& trip, double room) {
    auto const caption = caption_of(trip);
    auto title = titled(icon_of(caption.tone), caption.title, "trip-title", trip_font, room);
    title.svg = toned("trip", caption.tone, title.svg);
    for (auto const& detail : caption.details)
        title = stacked({title, paragraph(detail, "detail", detail_font, room)}, 0);
    std::vector<Block> parts{title, server_columns(trip.servers, hop_grid(trip))};
    for (std::size_t i = 0; i < trip.causes.size(); ++i)
        parts.push_back(cause_block(cause_caption(trip, i), room));
    return stacked(parts, inset);
}

std::string map_description(EstateMap const& map) {
    std::vector<std::string> sentences;
    for (auto const& trip : map.trips) {
        sentences.push_back(caption_of(trip).title + ".");
        for (std::size_t i = 0; i < trip.causes.size(); ++i)
            sentences.push_back(cause_caption(trip, i).title);
    }
    return fmt::format("{}", fmt::join(sentences, " "));
}

}  // namespace

std::string svg(EstateMap const& map) {
    auto columns = std::max<std::size_t>(2, map.other_servers.size());
    for (auto const& trip : map.trips) columns = std::max(columns, trip.servers.size());
    auto const room = column_left(columns) - server_gap;

    std::vector<Block> parts;
    parts.reserve(map.trips.size());
    for (auto const& trip : map.trips) parts.push_back(trip_block(trip, room));
    if (!map.other_servers.empty())
        parts.push_back(stacked({paragraph(other_servers_title(map), "title", title_font, room),
                                 server_columns(map.other_servers, {})},
                                inset));
    for (auto const& note : footnotes(map)) parts.push_back(paragraph(note, "detail", detail_font, room));
    auto const content = stacked(parts, map_margin + inset / 2);
    return fmt::format(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"ssbroute-map\" role=\"img\" width=\"{0:.0f}\" "
        "height=\"{1:.0f}\" viewBox=\"0 0 {0:.0f} {1:.0f}\">\n<title>Service Broker message paths</title>\n"
        "<desc>{2}</desc>\n{3}<rect class=\"paper\" width=\"{0:.0f}\" height=\"{1:.0f}\"/>\n{4}</svg>\n",
        room + 2 * map_margin, content.height + 2 * map_margin, for_xml(map_description(map)), map_style,
        at(map_margin, map_margin, content.svg));
}

}  // namespace ssbroute::picture

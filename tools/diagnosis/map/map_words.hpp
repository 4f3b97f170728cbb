// The text on a map, which is the same in every format.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/map/estate_map.hpp"

namespace ssbroute::picture {

/// A color and line style. The name is also a CSS and Mermaid class.
struct Tone {
    std::string_view name;
    std::string_view color;
    bool is_dashed = false;
};

inline constexpr Tone plain_tone{"plain", "#575f68"};
inline constexpr Tone arrives_tone{"arrives", "#17703a"};
inline constexpr Tone blocked_tone{"blocked", "#a8261b"};
inline constexpr Tone unknown_tone{"unknown", "#7d5a00", true};

struct Caption {
    std::string title;
    std::vector<std::string> details = {};
    Tone tone = plain_tone;
};

Caption caption_of(MapTrip const& trip);
Caption caption_of(MapServer const& server);
/// A hop is green only if its whole trip arrives.
Caption caption_of(MapTrip const& trip, MapHop const& hop);
/// A cause, with the number by which hops refer to it.
Caption cause_caption(MapTrip const& trip, std::size_t cause);
std::string other_servers_title(EstateMap const& map);
std::vector<std::string> footnotes(EstateMap const& map);

}  // namespace ssbroute::picture

// A map as SVG, Mermaid and Graphviz.
#pragma once

#include <string>

#include "picture/map/estate_map.hpp"

namespace ssbroute::picture {

/// A standalone document that a page can also embed. Each hop is a `g.hop` with a `title`, and with
/// `data-answer` and `data-hop`, its indexes in the diagnosis. A page can set the colors with
/// `--ssbroute-ink`,
/// `--ssbroute-paper`, `--ssbroute-arrives`, `--ssbroute-blocked` and `--ssbroute-unknown`.
std::string svg(EstateMap const& map);
std::string mermaid(EstateMap const& map);
std::string dot(EstateMap const& map);

}  // namespace ssbroute::picture

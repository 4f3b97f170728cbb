// A map as SVG, Mermaid and Graphviz.
#pragma once

#include <string>

#include "diagnosis/map/estate_map.hpp"

namespace ssbroute::picture {

/// A standalone SVG document that can also be embedded in a page. Each hop is a `g.hop` element with a
/// `title`. Its `data-answer` and `data-hop` attributes are indexes into the diagnosis.
/// The page can override the colors with `--ssbroute-ink`, `--ssbroute-paper`, `--ssbroute-arrives`,
/// `--ssbroute-blocked` and `--ssbroute-unknown`.
std::string svg(EstateMap const& map);
std::string mermaid(EstateMap const& map);
std::string dot(EstateMap const& map);

}  // namespace ssbroute::picture

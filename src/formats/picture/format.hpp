// The formats in which decisions and maps are drawn.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "formats/picture/dot.hpp"
#include "formats/picture/mermaid.hpp"
#include "formats/picture/svg.hpp"

namespace ssbroute::picture {

enum class Format : std::uint8_t { svg, mermaid, dot };

constexpr std::optional<Format> format_with_extension(std::string_view extension) {
    if (extension == "svg") return Format::svg;
    if (extension == "mmd") return Format::mermaid;
    if (extension == "dot") return Format::dot;
    return std::nullopt;
}

/// Draws anything for which `svg`, `mermaid` and `dot` are declared.
template <typename Drawn>
std::string render(Drawn const& drawing, Format format) {
    if (format == Format::svg) return svg(drawing);
    return format == Format::mermaid ? mermaid(drawing) : dot(drawing);
}

}  // namespace ssbroute::picture

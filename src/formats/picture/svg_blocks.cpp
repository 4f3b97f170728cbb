#include "formats/picture/svg_blocks.hpp"

#include <algorithm>
#include <fmt/format.h>

#include "formats/picture/escape.hpp"
#include "text/escape.hpp"

namespace ssbroute::picture {

std::string at(double x, double y, std::string_view svg) {
    return fmt::format("<g transform=\"translate({:.0f} {:.0f})\">{}</g>", x, y, svg);
}

std::string rectangle(std::string_view css, double width, double height, double radius) {
    auto const with_class = css.empty() ? "" : fmt::format(R"( class="{}")", css);
    return fmt::format(R"(<rect{} width="{:.0f}" height="{:.0f}" rx="{:.0f}"/>)", with_class, width, height,
                       radius);
}

double line_height(Font font) { return font.size * 1.42; }

Block paragraph(std::string_view text, std::string_view css, Font font, double max_width) {
    Block block;
    for (auto const& line : wrap(visible(text), font, max_width)) {
        block.svg += fmt::format(R"(<text class="{}" y="{:.1f}">{}</text>)", css,
                                 block.height + font.size * 1.06, for_xml(line));
        block.width = std::max(block.width, width(line, font));
        block.height += line_height(font);
    }
    return block;
}

Block stacked(std::vector<Block> const& blocks, double spacing) {
    Block result;
    for (auto const& block : blocks) {
        if (block.height == 0) continue;
        if (result.height > 0) result.height += spacing;
        result.svg += at(0, result.height, block.svg);
        result.width = std::max(result.width, block.width);
        result.height += block.height;
    }
    return result;
}

Block in_rows(std::vector<Block> const& blocks, double max_width, double spacing) {
    Block result;
    double x = 0;
    double y = 0;
    for (auto const& block : blocks) {
        if (x > 0 && x + block.width > max_width) {
            x = 0;
            y = result.height + spacing;
        }
        result.svg += at(x, y, block.svg);
        x += block.width + spacing;
        result.width = std::max(result.width, x - spacing);
        result.height = std::max(result.height, y + block.height);
    }
    return result;
}

}  // namespace ssbroute::picture

// Box layout for SVG pictures.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "formats/picture/typesetting.hpp"

namespace ssbroute::picture {

/// SVG elements whose origin is their upper left corner.
struct Block {
    std::string svg;
    double width = 0;
    double height = 0;
};

std::string at(double x, double y, std::string_view svg);
std::string rectangle(std::string_view css, double width, double height, double radius);
double line_height(Font font);

/// Escaped text, wrapped at `max_width`.
Block paragraph(std::string_view text, std::string_view css, Font font, double max_width);
/// Top to bottom. Empty blocks take no space.
Block stacked(std::vector<Block> const& blocks, double spacing);
/// Left to right, wrapped at `max_width`.
Block in_rows(std::vector<Block> const& blocks, double max_width, double spacing);

}  // namespace ssbroute::picture

// Box layout for SVG pictures.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "picture/typesetting.hpp"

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

/// Escaped text, wrapped at the width `most`.
Block paragraph(std::string_view text, std::string_view css, Font font, double most);
/// Top to bottom. Empty blocks take no space.
Block stacked(std::vector<Block> const& blocks, double between);
/// Left to right, wrapped at the width `most`.
Block in_rows(std::vector<Block> const& blocks, double most, double between);

}  // namespace ssbroute::picture

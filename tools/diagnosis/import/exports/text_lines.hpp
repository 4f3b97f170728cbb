// A text line by line.
#pragma once

#include <algorithm>
#include <cstddef>
#include <string_view>

#include "diagnosis/import/exports/table.hpp"
#include "io/text_encoding.hpp"
#include "text/trim.hpp"

namespace ssbroute::formats {

/// How wide a character is: one; as the UTF-16 of the server and its tools has it, in which those beyond
/// U+FFFF are two; or as on a screen, where those of East Asia and pictures are two.
enum class Measure : unsigned char { characters, utf_16, screen };

/// What the byte adds to the width of a text in UTF-8.
constexpr std::size_t width_of(char byte, Measure measure = Measure::characters) {
    auto const value = static_cast<unsigned char>(byte);
    bool const continues_a_character = (value & 0xC0U) == 0x80U;
    if (continues_a_character) return 0;
    constexpr unsigned char first_of_east_asia = 0xE3;
    constexpr unsigned char last_of_east_asia = 0xED;
    constexpr unsigned char first_beyond_ffff = 0xF0;
    bool const is_east_asian = value >= first_of_east_asia && value <= last_of_east_asia;
    bool const is_double = (measure != Measure::characters && value >= first_beyond_ffff) ||
                           (measure == Measure::screen && is_east_asian);
    return is_double ? 2 : 1;
}

constexpr std::size_t width_of(std::string_view text, Measure measure = Measure::characters) {
    std::size_t width = 0;
    for (char const byte : text) width += width_of(byte, measure);
    return width;
}

/// Without the spaces, tabs, line ends and no-break spaces around it.
constexpr std::string_view trimmed(std::string_view text) {
    constexpr std::string_view no_break_space = "\xC2\xA0";
    for (;;) {
        text = trim(text);
        if (text.substr(0, 2) == no_break_space)
            text.remove_prefix(2);
        else if (text.size() >= 2 && text.substr(text.size() - 2) == no_break_space)
            text.remove_suffix(2);
        else
            return text;
    }
}

constexpr bool is_blank(std::string_view line) { return trimmed(line).empty(); }

constexpr bool is_digit(char byte) { return byte >= '0' && byte <= '9'; }

/// A line without its end, or the rest of one, and where it stands.
struct TextLine {
    std::string_view text;
    std::size_t number = 1;
    std::size_t offset = 0;
    /// The characters before it.
    std::size_t before = 0;

    [[nodiscard]] Position position() const { return {number, before + 1}; }
};

/// Walks over the lines of a text, which end in a line feed, with carriage returns before it or without.
class TextLines {
public:
    /// A place in the text.
    struct Start {
        std::size_t number = 1;
        std::size_t offset = 0;
        /// The characters before it in its line.
        std::size_t before = 0;
    };

    explicit TextLines(std::string_view text) : text_(text), end_(end_of_line(0)) { go_to({}); }

    [[nodiscard]] bool at_end() const { return here_.offset >= text_.size(); }
    [[nodiscard]] TextLine here() const {
        auto const offset = std::min(here_.offset, end_.text);
        return {text_.substr(offset, end_.text - offset), here_.number, here_.offset, here_.before};
    }
    void advance() { go_to({here_.number + 1, std::min(end_.feed + 1, text_.size())}); }
    /// Goes on there, which is not before the line here.
    void go_to(Start place) {
        here_ = place;
        // The rest of a line ends where the line does.
        if (place.offset > end_.feed) end_ = end_of_line(place.offset);
        // A joined file begins here.
        auto const rest = place.before == 0 ? here().text : trim_start(here().text);
        if (rest.starts_with(byte_order_mark)) here_.offset = end_.text - without_leading_marks(rest).size();
    }
    /// From the next line on that is not blank.
    [[nodiscard]] TextLines behind() const {
        auto next = *this;
        do next.advance();
        while (!next.at_end() && is_blank(next.here().text));
        return next;
    }

    [[nodiscard]] std::string_view text() const { return text_; }

private:
    struct End {
        std::size_t text;
        std::size_t feed;
    };

    [[nodiscard]] End end_of_line(std::size_t offset) const {
        auto const feed = std::min(text_.find('\n', offset), text_.size());
        auto end = feed;
        while (end > offset && text_[end - 1] == '\r') --end;
        return {end, feed};
    }

    std::string_view text_;
    Start here_;
    End end_;
};

}  // namespace ssbroute::formats

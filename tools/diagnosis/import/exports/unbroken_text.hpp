// Reads a value that sqlcmd or SSMS broke into lines as one continuous text.
#pragma once

#include <cstddef>
#include <iterator>
#include <optional>

#include "diagnosis/import/exports/text_lines.hpp"

namespace ssbroute::formats {

/// Iterates over a text and skips line breaks. A client can insert them anywhere in JSON or XML, even inside
/// a word.
class UnbrokenText {
public:
    explicit UnbrokenText(TextLines const& lines)
        : text_(lines.text()), at_(lines.here().offset), here_(lines.here().position()), last_(here_) {}

    bool at_end() {
        while (at_ < text_.size() && (text_[at_] == '\n' || text_[at_] == '\r')) pass_line_end();
        return at_ == text_.size();
    }
    /// The next byte; zero at the end.
    char peek() { return at_end() ? '\0' : text_[at_]; }
    char take() {
        if (at_end()) return '\0';
        char const byte = text_[at_++];
        last_ = here_;
        here_.column += width_of(byte);
        line_width_ += width_of(byte, Measure::utf_16);
        if (byte == '"' && !is_escaped_) is_in_quotes_ = !is_in_quotes_;
        is_escaped_ = is_in_quotes_ && byte == '\\' && !is_escaped_;
        return byte;
    }

    /// For JSON, in which a byte order mark outside a string is white space.
    void skip_marks() {
        while (!is_in_quotes_ && !at_end() && text_.substr(at_).starts_with(byte_order_mark))
            at_ += byte_order_mark.size();
    }

    /// The position of the last byte taken.
    [[nodiscard]] Position last() const { return last_; }
    [[nodiscard]] std::size_t offset() const { return at_; }
    /// The position at which line-by-line reading resumes.
    [[nodiscard]] TextLines::Start resume_point() const { return {here_.line, at_, here_.column - 1}; }

    /// A line that ends inside a string but is shorter than others. Clients wrap at a fixed width, so it has
    /// lost trailing spaces.
    [[nodiscard]] std::optional<std::size_t> shortened_line() const {
        return narrowest_ < widest_ ? std::optional(narrowest_line_) : std::nullopt;
    }

private:
    void pass_line_end() {
        if (text_[at_++] == '\r') return;
        if (line_width_ > widest_) widest_ = line_width_;
        if (is_in_quotes_ && line_width_ < narrowest_) {
            narrowest_ = line_width_;
            narrowest_line_ = here_.line;
        }
        line_width_ = 0;
        here_ = {here_.line + 1, 1};
    }

    std::string_view text_;
    std::size_t at_;
    Position here_;
    Position last_;
    bool is_in_quotes_ = false;
    bool is_escaped_ = false;
    std::size_t line_width_ = 0;
    std::size_t widest_ = 0;
    std::size_t narrowest_ = std::string_view::npos;
    std::size_t narrowest_line_ = 0;
};

/// An iterator over UnbrokenText, for parsers that take a range.
class UnbrokenIterator {
public:
    using iterator_category = std::input_iterator_tag;
    using value_type = char;
    using difference_type = std::ptrdiff_t;
    using pointer = char const*;
    using reference = char;

    /// The end.
    UnbrokenIterator() = default;
    explicit UnbrokenIterator(UnbrokenText& text) : text_(&text) {}

    char operator*() const { return text_->peek(); }
    UnbrokenIterator& operator++() {
        text_->take();
        text_->skip_marks();
        return *this;
    }
    UnbrokenIterator operator++(int) {
        auto const before = *this;
        ++*this;
        return before;
    }
    friend bool operator==(UnbrokenIterator const& a, UnbrokenIterator const& b) {
        return a.is_at_end() == b.is_at_end();
    }

private:
    [[nodiscard]] bool is_at_end() const { return text_ == nullptr || text_->at_end(); }

    UnbrokenText* text_ = nullptr;
};

}  // namespace ssbroute::formats

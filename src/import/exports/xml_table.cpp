#include "import/exports/xml_table.hpp"

#include <array>
#include <charconv>
#include <cstdint>
#include <fmt/format.h>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "import/exports/unbroken_text.hpp"
#include "import/exports/views.hpp"
#include "model/utf_8.hpp"

// Written here: the libraries for XML want one element around all, and read no text that a tool broke into
// lines.
namespace ssbroute::formats {
namespace {

bool is_space(char byte) { return byte == ' ' || byte == '\t'; }

std::string character(std::string_view entity) {
    constexpr std::array<std::pair<std::string_view, std::string_view>, 5> named = {
        {{"amp", "&"}, {"lt", "<"}, {"gt", ">"}, {"quot", "\""}, {"apos", "'"}}};
    for (auto const& [name, text] : named)
        if (name == entity) return std::string(text);
    if (entity.size() < 2 || entity.front() != '#') return fmt::format("&{};", entity);
    bool const is_hexadecimal = entity[1] == 'x';
    auto const digits = entity.substr(is_hexadecimal ? 2 : 1);
    std::uint32_t code = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), code, is_hexadecimal ? 16 : 10);
    constexpr std::uint32_t last_letter = 0x10FFFF;
    if (code == 0 || code > last_letter) return fmt::format("&{};", entity);
    std::string letter;
    append(letter, static_cast<char32_t>(code));
    return letter;
}

class XmlReader {
public:
    XmlReader(TextLines const& lines, NestedRows& rows) : text_(lines), rows_(rows) {}

    std::optional<Fault> read() {
        do {
            skip_spaces();
            if (text_.peek() != '<') break;
            tag();
        } while (!fault_ && read_content());
        return std::move(fault_);
    }

    [[nodiscard]] TextLines::Start behind() const { return text_.behind(); }

private:
    void fail(std::string message) {
        if (!fault_) fault_ = {text_.last(), text_.at_end() ? "the XML is cut off here" : std::move(message)};
    }

    void skip_spaces() {
        while (is_space(text_.peek())) text_.take();
    }

    // Up to the sign, which is taken too.
    std::string up_to(char end) {
        std::string text;
        while (!text_.at_end() && text_.peek() != end)
            text += text_.peek() == '&' ? entity() : std::string(1, text_.take());
        if (text_.take() != end) fail("no valid XML");
        return text;
    }

    std::string entity() {
        constexpr std::size_t longest = 10;
        text_.take();
        std::string name;
        while (!text_.at_end() && text_.peek() != ';' && name.size() < longest) name += text_.take();
        if (text_.peek() == ';') text_.take();
        return character(name);
    }

    void skip_past(std::string_view end) {
        std::string last;
        while (last != end) {
            if (text_.at_end()) return fail("no valid XML");
            last += text_.take();
            if (last.size() > end.size()) last.erase(0, 1);
        }
    }

    std::string name() {
        std::string name;
        while (!text_.at_end() && std::string_view(" \t=/>?").find(text_.peek()) == std::string_view::npos)
            name += text_.take();
        return name;
    }

    // Texts are kept until the next tag tells what they are.
    bool read_content() {
        if (open_.empty()) return true;
        while (!text_.at_end() && text_.peek() != '<')
            open_.back().text += text_.peek() == '&' ? entity() : std::string(1, text_.take());
        if (text_.at_end()) fail("no valid XML");
        return !fault_;
    }

    void tag() {
        text_.take();
        if (text_.peek() == '/') return end_element();
        if (text_.peek() == '?') return skip_past(">");
        if (text_.peek() == '!') return declaration();
        begin_element();
    }

    void declaration() {
        auto const word = name();
        if (word.substr(0, 3) == "!--")
            return word.size() > 4 && word.substr(word.size() - 2) == "--" ? skip_past(">")
                                                                           : skip_past("-->");
        if (word.substr(0, 8) == "![CDATA[") {
            if (open_.empty()) return fail("no valid XML: a text stands outside an element");
            open_.back().text += word.substr(8);
            while (!text_.at_end() && !ends_cdata(open_.back().text)) open_.back().text += text_.take();
            if (text_.at_end()) return fail("no valid XML");
            open_.back().text.resize(open_.back().text.size() - 3);
            return;
        }
        // A document type may describe its elements, between brackets.
        while (!text_.at_end() && text_.peek() != '>' && text_.peek() != '[') text_.take();
        if (text_.peek() == '[') skip_past("]");
        skip_past(">");
    }

    static bool ends_cdata(std::string_view text) {
        return text.size() >= 3 && text.substr(text.size() - 3) == "]]>";
    }

    void begin_element() {
        if (open_.size() == deepest_rows)
            return fail(fmt::format("expected at most {} nested elements", deepest_rows));
        open_.push_back({name()});
        rows_.open(open_.back().name, text_.last());
        if (rows_.is_too_much()) return fail(too_many_rows);
        for (;;) {
            skip_spaces();
            if (text_.at_end()) return fail("no valid XML");
            if (text_.peek() == '>') {
                text_.take();
                return;
            }
            if (text_.peek() == '/') {
                text_.take();
                skip_past(">");
                return close();
            }
            attribute();
            if (fault_) return;
        }
    }

    void attribute() {
        auto const attribute = name();
        skip_spaces();
        if (text_.take() != '=') return fail(fmt::format("no valid XML: expected a value for {}", attribute));
        skip_spaces();
        auto const quote = text_.take();
        if (quote != '"' && quote != '\'')
            return fail(fmt::format("no valid XML: expected the value of {} in quotes", attribute));
        auto value = up_to(quote);
        if (attribute == "xsi:nil")
            open_.back().is_null = true;
        else if (attribute.substr(0, 5) != "xmlns" && attribute.substr(0, 4) != "xsi:")
            rows_.add(attribute, std::move(value), Quoted::yes);
    }

    void end_element() {
        skip_past(">");
        if (open_.empty()) return fail("no valid XML: an end tag has no start tag");
        close();
    }

    void close() {
        auto const element = std::move(open_.back());
        open_.pop_back();
        bool const is_value = rows_.is_empty() && !open_.empty();
        rows_.close();
        if (is_value && !element.is_null) rows_.add(element.name, element.text, Quoted::yes);
    }

    struct Element {
        std::string name;
        std::string text = {};
        bool is_null = false;
    };

    UnbrokenText text_;
    NestedRows& rows_;
    std::vector<Element> open_;
    std::optional<Fault> fault_;
};

}  // namespace

bool begins_xml(TextLines const& lines) {
    auto const line = trimmed(lines.here().text);
    if (line.size() < 2 || line.front() != '<') return false;
    char const next = line[1];
    return next == '?' || next == '!' || next == '_' || (next >= 'a' && next <= 'z') ||
           (next >= 'A' && next <= 'Z');
}

std::optional<Fault> read_xml(TextLines& lines, NestedRows& rows) {
    XmlReader reader(lines, rows);
    auto fault = reader.read();
    lines.go_to(reader.behind());
    return fault;
}

}  // namespace ssbroute::formats

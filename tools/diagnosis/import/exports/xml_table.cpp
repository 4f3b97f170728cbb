#include "diagnosis/import/exports/xml_table.hpp"

#include <cstddef>
#include <fmt/format.h>
#include <pugixml.hpp>
#include <string>
#include <string_view>

#include "diagnosis/import/exports/unbroken_text.hpp"

namespace ssbroute::formats {
namespace {

class XmlReader {
public:
    XmlReader(TextLines const& lines, NestedRows& rows) : cursor_(lines), rows_(rows) {}

    std::optional<Fault> read() {
        auto const parsed = parse();
        auto const end = text_after_xml();
        for (auto node = document_.first_child(); node != end && !fault_; node = node.next_sibling())
            if (node.type() == pugi::node_element) read_row(node, 1);
        if (end.empty() && parsed.status != pugi::status_ok) {
            bool const is_cut_off =
                xml_.find('>', static_cast<std::size_t>(parsed.offset) + 1) == std::string::npos;
            move_to(parsed.offset);
            fail(is_cut_off ? "the XML is cut off here"
                            : fmt::format("invalid XML: {}", parsed.description()));
        }
        move_to(end.empty() ? static_cast<std::ptrdiff_t>(xml_.size()) : end.offset_debug());
        return fault_;
    }

    [[nodiscard]] TextLines::Start resume_point() const { return cursor_.resume_point(); }

private:
    // Only the parser can tell where the XML ends. Doubling its input keeps a file of many fragments linear.
    pugi::xml_parse_result parse() {
        constexpr auto options =
            pugi::parse_cdata | pugi::parse_escapes | pugi::parse_fragment | pugi::parse_ws_pcdata_single;
        auto rest = cursor_;
        for (std::size_t size = 64;; size *= 2) {
            while (xml_.size() < size && !rest.at_end()) xml_ += rest.take();
            auto const parsed = document_.load_buffer(xml_.data(), xml_.size(), options, pugi::encoding_utf8);
            if (rest.at_end() || !text_after_xml().empty()) return parsed;
        }
    }

    [[nodiscard]] pugi::xml_node text_after_xml() const {
        return document_.find_child(
            [](pugi::xml_node node) { return node.type() == pugi::node_pcdata && node.offset_debug() > 0; });
    }

    void move_to(std::ptrdiff_t offset) {
        for (; offset_ < offset; ++offset_) cursor_.take();
    }

    void fail(std::string_view message) {
        if (!fault_) fault_ = {cursor_.last(), std::string(message)};
    }

    static bool is_column(pugi::xml_attribute attribute) {
        std::string_view const name = attribute.name();
        return !name.starts_with("xmlns") && !name.starts_with("xsi:");
    }

    void read_row(pugi::xml_node element, std::size_t depth) {
        move_to(element.offset_debug());
        if (depth > deepest_rows)
            return fail(fmt::format("expected at most {} nested elements", deepest_rows));
        rows_.open(element.name(), cursor_.last());
        for (auto const attribute : element.attributes())
            if (is_column(attribute)) rows_.add(attribute.name(), attribute.value(), Quoted::yes);
        std::string text;
        for (auto child = element.first_child(); !child.empty() && !fault_; child = child.next_sibling()) {
            if (child.type() == pugi::node_element)
                read_row(child, depth + 1);
            else
                text += child.value();
        }
        bool const is_value = rows_.is_empty() && depth > 1;
        rows_.close();
        if (is_value)
            rows_.add(element.name(), text,
                      element.attribute("xsi:nil").as_bool() ? Quoted::no : Quoted::yes);
        if (auto const limit = rows_.exceeded_limit()) fail(*limit);
    }

    std::string xml_;  // without line breaks
    pugi::xml_document document_;
    UnbrokenText cursor_;  // at `offset_` in `xml_`
    std::ptrdiff_t offset_ = 0;
    NestedRows& rows_;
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
    lines.go_to(reader.resume_point());
    return fault;
}

}  // namespace ssbroute::formats

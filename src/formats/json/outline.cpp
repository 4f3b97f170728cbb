#include "formats/json/outline.hpp"

#include <cstddef>
#include <utility>

#include "io/text_encoding.hpp"

namespace ssbroute::formats {
namespace {

class OutlineScanner final : public nlohmann::json_sax<Json> {
public:
    ObjectOutline take() { return std::move(outline_); }

    bool key(string_t& name) override {
        if (depth_ != 1) return true;
        bool const is_new = outline_.names.insert(name).second;
        if (name == "id") outline_.id.reset();
        is_in_id_ = is_new && name == "id";
        return true;
    }
    bool start_object(std::size_t /*size*/) override { return ++depth_ <= max_depth; }
    bool start_array(std::size_t /*size*/) override { return depth_ > 0 && ++depth_ <= max_depth; }
    bool end_object() override { return leave(); }
    bool end_array() override { return leave(); }

    bool null() override { return true; }
    bool boolean(bool /*value*/) override { return true; }
    bool number_integer(number_integer_t value) override { return keep_id(value); }
    bool number_unsigned(number_unsigned_t value) override { return keep_id(value); }
    bool number_float(number_float_t /*value*/, string_t const& /*text*/) override { return true; }
    bool string(string_t& value) override { return keep_id(value); }
    bool binary(binary_t& /*value*/) override { return true; }
    bool parse_error(std::size_t /*position*/, std::string const& /*token*/,
                     Json::exception const& /*error*/) override {
        outline_.has_syntax_error = true;
        return false;
    }

private:
    // Deep enough to find an id after a value that the parser rejects. A level costs about a byte.
    static constexpr std::size_t max_depth = 1U << 17U;

    bool leave() {
        --depth_;
        return true;
    }

    template <typename Value>
    bool keep_id(Value const& value) {
        if (is_in_id_ && depth_ == 1) outline_.id.emplace(value);
        return true;
    }

    ObjectOutline outline_;
    std::size_t depth_ = 0;
    bool is_in_id_ = false;
};

// The offset of the quote that closes the string at `start`. It is beyond the text if there is none.
std::size_t end_of_string(std::string_view text, std::size_t start) {
    auto at = start + 1;
    while (at < text.size() && text[at] != '"') at += text[at] == '\\' ? 2U : 1U;
    return at;
}

}  // namespace

// Each value but the root follows a comma or is the first in its container, so it takes at least two bytes.
bool has_more_values_than(std::size_t limit, std::string_view text) {
    if (text.size() / 2 < limit) return false;
    std::size_t values = 1;
    int depth = 0;
    bool follows_bracket = false;
    for (std::size_t at = 0; at < text.size() && values <= limit; ++at) {
        char const c = text[at];
        if (c == ' ' || c == '\t' || c == '\r' || c == '\n') continue;
        if (c == ']' || c == '}')
            --depth;
        else if (c == ',' || follows_bracket)
            ++values;
        follows_bracket = c == '[' || c == '{';
        if (follows_bracket) ++depth;
        if (c == '"') at = end_of_string(text, at);
        // The parser stops at the limit of nesting, and reports that.
        if (depth <= 0 || depth > static_cast<int>(deepest_nesting)) break;
    }
    return values > limit;
}

std::ptrdiff_t nesting_change(std::string_view line) {
    std::ptrdiff_t change = 0;
    for (std::size_t at = 0; at < line.size(); ++at) {
        if (line[at] == '[' || line[at] == '{') ++change;
        if (line[at] == ']' || line[at] == '}') --change;
        if (line[at] == '"') at = end_of_string(line, at);
    }
    return change;
}

std::optional<std::string> with_marks_as_spaces(std::string_view text) {
    std::optional<std::string> spaced;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (text[at] == '"') {
            at = end_of_string(text, at);
        } else if (text.substr(at).starts_with(byte_order_mark)) {
            if (!spaced) spaced = text;
            spaced->replace(at, byte_order_mark.size(), byte_order_mark.size(), ' ');
        }
    }
    return spaced;
}

ObjectOutline outline_of(std::string_view text) {
    OutlineScanner scanner;
    Json::sax_parse(text, &scanner);
    auto outline = scanner.take();
    auto const spaced = outline.has_syntax_error ? with_marks_as_spaces(text) : std::nullopt;
    return spaced ? outline_of(*spaced) : outline;
}

std::optional<Json> id_of(Json const& object) {
    auto const member = object.find("id");
    if (member == object.end() || !(member->is_number_integer() || member->is_string())) return std::nullopt;
    return *member;
}

}  // namespace ssbroute::formats

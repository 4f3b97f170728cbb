#include "diagnosis/import/exports/json_table.hpp"

#include <fmt/format.h>
#include <utility>

#include "diagnosis/import/exports/surroundings.hpp"
#include "diagnosis/import/exports/unbroken_text.hpp"
#include "diagnosis/import/exports/views.hpp"
#include "formats/json/json_text.hpp"

namespace ssbroute::formats {
namespace {

// A SAX handler that builds rows.
class RowBuilder {
public:
    RowBuilder(UnbrokenText const& text, NestedRows& rows) : text_(text), rows_(rows) {}

    bool null() { return add("", Quoted::no); }
    bool boolean(bool value) { return add(value ? "true" : "false", Quoted::no); }
    bool number_integer(Json::number_integer_t value) { return add(std::to_string(value), Quoted::no); }
    bool number_unsigned(Json::number_unsigned_t value) { return add(std::to_string(value), Quoted::no); }
    bool number_float(Json::number_float_t /*value*/, std::string const& written) {
        return add(written, Quoted::no);
    }
    bool string(std::string& value) { return add(std::move(value), Quoted::yes); }
    static bool binary(Json::binary_t& /*value*/) { return false; }

    bool start_object(std::size_t /*size*/) { return open(Is::object); }
    // Windows PowerShell writes NULL as {}.
    bool end_object() {
        bool const is_null = rows_.is_empty();
        return close() && (!is_null || null());
    }
    bool start_array(std::size_t /*size*/) { return open(Is::array); }
    bool end_array() { return close(); }

    bool key(std::string& name) {
        if (open_.size() == 1) value_.members.push_back(name);
        key_ = std::move(name);
        return true;
    }

    bool parse_error(std::size_t /*position*/, std::string const& found, Json::exception const& /*error*/) {
        ends_with_bracket_ = !found.empty() && (found.back() == ']' || found.back() == '}');
        // The token is not quoted, because it can be a connection string.
        return fail("invalid JSON; if sqlcmd wrote this file, run it with -y 0 -w 65535");
    }

    JsonValue take() { return std::move(value_); }
    /// Whether the unexpected token was a closing bracket.
    [[nodiscard]] bool ends_with_bracket() const { return ends_with_bracket_; }

private:
    enum class Is : bool { object, array };

    bool fail(std::string message) {
        value_.fault = {text_.last(), std::move(message)};
        return false;
    }

    bool is_within_limits() {
        auto const limit = rows_.exceeded_limit();
        return !limit || fail(*limit);
    }

    bool add(std::string text, Quoted quoted) {
        if (open_.empty() || open_.back() == Is::array) return true;
        if (is_document(key_))
            value_.document += text;
        else
            rows_.add(key_, std::move(text), quoted);
        return is_within_limits();
    }

    bool open(Is is) {
        if (open_.size() == deepest_rows)
            return fail(fmt::format("expected at most {} nested arrays and objects", deepest_rows));
        bool const has_name = !open_.empty() && open_.back() == Is::object;
        rows_.open(has_name ? key_ : "", text_.last());
        open_.push_back(is);
        return true;
    }

    bool close() {
        rows_.close();
        open_.pop_back();
        return is_within_limits();
    }

    UnbrokenText const& text_;
    NestedRows& rows_;
    JsonValue value_;
    std::vector<Is> open_;
    std::string key_;
    bool ends_with_bracket_ = false;
};

// Whether the text after a value closes an enclosing array or object, or goes on with another member.
bool continues_outer_value(UnbrokenText rest) {
    auto const next = [&] {
        while (rest.peek() == ' ' || rest.peek() == '\t') rest.take();
        return rest.take();
    };
    char const first = next();
    return first == ']' || first == '}' || (first == ',' && next() == '"');
}

}  // namespace

bool begins_json(TextLines const& lines) {
    auto const line = trimmed(lines.here().text);
    if (line.empty() || (line.front() != '{' && line.front() != '[')) return false;
    auto rest = trimmed(line.substr(1));
    if (rest.empty()) rest = trimmed(lines.behind().here().text);
    if (rest.empty()) return true;
    return line.front() == '{' ? rest.front() == '"' || rest.front() == '}'
                               : rest.front() == '{' || rest.front() == ']';
}

JsonValue read_json(TextLines& lines, NestedRows& rows) {
    UnbrokenText text(lines);
    RowBuilder builder(text, rows);
    Json::sax_parse(UnbrokenIterator(text), UnbrokenIterator(), &builder, Json::input_format_t::json, false);
    auto value = builder.take();
    value.length = text.offset() - lines.here().offset;
    value.shortened_line = text.shortened_line();
    bool const is_at_end = text.at_end() && !builder.ends_with_bracket();
    if (value.fault && (is_at_end || is_remark_at(lines.text(), text.offset())))
        value.fault->message =
            "the JSON is cut off here; run sqlcmd with -y 0 -w 65535, or save the whole grid in SSMS, which "
            "truncates text results at 256 characters and cells at 65,535";
    value.is_fragment = !value.fault && continues_outer_value(text);
    // WITHOUT_ARRAY_WRAPPER leaves commas between the objects.
    if (text.peek() == ',') text.take();
    lines.go_to(text.resume_point());
    return value;
}

}  // namespace ssbroute::formats

#include "json/json_text.hpp"

#include <algorithm>
#include <charconv>
#include <optional>
#include <tao/pegtl.hpp>
#include <tao/pegtl/contrib/json.hpp>
#include <utility>

#include "json/document_builder.hpp"
#include "model/utf_8.hpp"

namespace ssbroute::formats {
namespace {

namespace grammar = tao::pegtl::json;

struct ParserState {
    DocumentBuilder builder;
    bool has_escapes = false;  // the string that is being read
};

// What is done at each part of the grammar; false ends the parse. A string with escapes and a number that is
// no integer from 0 are left to nlohmann's parser.
template <typename Part>
struct Done : tao::pegtl::nothing<Part> {};

template <>
struct Done<grammar::begin_object> {
    static bool apply0(ParserState& state) { return state.builder.start_object(0); }
};

template <>
struct Done<grammar::escaped> {
    static void apply0(ParserState& state) { state.has_escapes = true; }
};

template <>
struct Done<grammar::key_content> {
    template <typename Input>
    static bool apply(Input const& in, ParserState& state) {
        if (!std::exchange(state.has_escapes, false)) {
            auto name = in.string();
            return state.builder.key(name);
        }
        auto value = Json::parse(in.begin() - 1, in.end() + 1, nullptr, false);
        return value.is_string() && state.builder.key(value.template get_ref<std::string&>());
    }
};

template <>
struct Done<grammar::end_object> {
    static bool apply0(ParserState& state) { return state.builder.end_object(); }
};

template <>
struct Done<grammar::begin_array> {
    static bool apply0(ParserState& state) { return state.builder.start_array(0); }
};

template <>
struct Done<grammar::end_array> {
    static bool apply0(ParserState& state) { return state.builder.end_array(); }
};

template <>
struct Done<grammar::string_content> {
    template <typename Input>
    static bool apply(Input const& in, ParserState& state) {
        if (!std::exchange(state.has_escapes, false)) return state.builder.add(in.string_view());
        auto value = Json::parse(in.begin() - 1, in.end() + 1, nullptr, false);
        return value.is_string() && state.builder.add(std::move(value));
    }
};

template <>
struct Done<grammar::number> {
    template <typename Input>
    static bool apply(Input const& in, ParserState& state) {
        Json::number_unsigned_t number = 0;
        auto const [end, fault] = std::from_chars(in.begin(), in.end(), number);
        if (fault == std::errc() && end == in.end()) return state.builder.add(number);
        auto value = Json::parse(in.begin(), in.end(), nullptr, false);
        return value.is_number() && state.builder.add(std::move(value));
    }
};

template <>
struct Done<grammar::true_> {
    static bool apply0(ParserState& state) { return state.builder.boolean(true); }
};

template <>
struct Done<grammar::false_> {
    static bool apply0(ParserState& state) { return state.builder.boolean(false); }
};

template <>
struct Done<grammar::null> {
    static bool apply0(ParserState& state) { return state.builder.null(); }
};

struct WholeText : tao::pegtl::seq<grammar::text, tao::pegtl::eof> {};

// The document, if there is no fault in it.
std::optional<Json> read_sound(std::string_view text) {
    tao::pegtl::memory_input<tao::pegtl::tracking_mode::lazy> input(text.data(), text.size(), "");
    ParserState state{DocumentBuilder(text)};
    if (!tao::pegtl::parse<WholeText, Done>(input, state)) return std::nullopt;
    return state.builder.take();
}

// The same with nlohmann's parser, which takes twice as long and tells what is wrong.
Expected<Json> read_or_tell_fault(std::string_view text) {
    DocumentBuilder builder(text);
    if (!Json::sax_parse(text, &builder)) return tl::unexpected(*builder.error());
    return builder.take();
}

bool looks_like_utf_16(std::string_view text) {
    if (text.size() < 2) return false;
    bool const has_mark = text.substr(0, 2) == "\xFF\xFE" || text.substr(0, 2) == "\xFE\xFF";
    return has_mark || text[0] == '\0' || text[1] == '\0';
}

}  // namespace

Expected<Json> parse_json(std::string_view text) {
    constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";
    auto const begins_with_mark = [&] { return text.substr(0, byte_order_mark.size()) == byte_order_mark; };
    if (begins_with_mark()) text.remove_prefix(byte_order_mark.size());
    // The parser would take another one away.
    if (begins_with_mark()) return tl::unexpected(Error{"", "expected JSON, found a second byte order mark"});
    if (text.find_first_not_of(" \t\r\n") == std::string_view::npos)
        return tl::unexpected(Error{"", "expected JSON, found nothing"});
    if (looks_like_utf_16(text)) return tl::unexpected(Error{"", "expected UTF-8, found UTF-16"});
    // The parser would take it for the end.
    if (auto const zero = text.find('\0'); zero != std::string_view::npos)
        return tl::unexpected(
            Error{"", end_of(text.substr(0, zero + 1)) + ": expected JSON, found a zero byte"});

    if (auto document = read_sound(text)) return std::move(*document);
    return read_or_tell_fault(text);
}

std::string to_line(OrderedJson const& value) {
    return value.dump(-1, ' ', false, OrderedJson::error_handler_t::replace);
}

std::string pointer_token(std::string_view name) {
    std::string token = "/";
    for (char const c : name) {
        if (c == '~')
            token += "~0";
        else if (c == '/')
            token += "~1";
        else
            token += c;
    }
    return token;
}

std::string place_and_message(Error const& error) {
    constexpr std::size_t longest = 1000;
    auto const separator = error.where.empty() ? "" : ": ";
    return shortened(error.where, longest) + separator + shortened(error.message, longest);
}

}  // namespace ssbroute::formats

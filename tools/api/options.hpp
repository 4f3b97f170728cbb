// Options of the bindings' functions.
#pragma once

#include <cstdint>
#include <limits>
#include <string>
#include <string_view>

#include "formats/json/json_text.hpp"
#include "formats/json/object_reader.hpp"
#include "formats/picture/format.hpp"
#include "model/error.hpp"

namespace ssbroute::api {

/// A text without any character is an object without any member.
inline Expected<formats::Json> parse_options(std::string_view text) {
    return text.empty() ? formats::Json::object() : formats::parse_json(text);
}

inline Expected<std::uint32_t> read_index(formats::Json const& value) {
    constexpr auto most = std::numeric_limits<std::uint32_t>::max();
    if (!value.is_number_unsigned() || value.get<std::uint64_t>() > most)
        return tl::unexpected(Error{"", formats::expected_but_found("a zero-based index", value)});
    return value.get<std::uint32_t>();
}

inline Expected<picture::Format> read_picture_format(formats::Json const& value) {
    if (value.is_string())
        if (auto const format = picture::format_with_extension(value.get_ref<std::string const&>()))
            return *format;
    return tl::unexpected(Error{"", formats::expected_but_found("svg, mmd or dot", value)});
}

}  // namespace ssbroute::api

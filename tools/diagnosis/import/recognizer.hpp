// Detects the format of a source, for every command and binding.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

#include "diagnosis/import/exports/tables.hpp"
#include "formats/json/json_text.hpp"
#include "io/source.hpp"
#include "model/error.hpp"

namespace ssbroute::formats {

/// T-SQL. In Markdown, the text outside code fences is blanked.
struct ScriptText {
    std::string text;
};

struct Recognized {
    /// A script, an export, or ssbroute's own JSON: an import, an instance or a scenario.
    std::variant<ScriptText, Tables, Json> content;
};

struct Unrecognized : Error {
    enum class Kind : std::uint8_t {
        empty,
        unrelated,  ///< nothing suggests that it was meant as input
        damaged,
        not_text,  ///< see not_text_error
    };
    Kind kind = Kind::damaged;
};

/// Whether a text in UTF-8 has nothing but comments before its first statement.
bool begins_as_script(std::string_view text);

/// Detects the format from the content. The extension only decides unclear cases. An error describes the
/// unrecognized text and how to get usable input.
tl::expected<Recognized, Unrecognized> recognize(Source const& source);

}  // namespace ssbroute::formats

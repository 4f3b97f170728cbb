// Texts as they lie on disks of SQL Server's world, to UTF-8.
#pragma once

#include <string>
#include <string_view>

#include "model/error.hpp"

namespace ssbroute::formats {

struct DecodedText {
    /// In UTF-8, with line feeds at the ends of lines, and without byte order marks: where files were joined
    /// they stand in the middle too.
    std::string text;
    /// It was no UTF-8, and nothing in it says that this is right.
    bool is_taken_for_windows_1252 = false;
};

/// What to say then.
inline constexpr std::string_view taken_for_windows_1252 =
    "the file is not valid UTF-8, so it is read as Windows-1252; check names with non-ASCII letters, "
    "or "
    "save it as UTF-8";

/// Reads UTF-8, UTF-16 of either order with a byte order mark, or without one where the first characters are
/// ASCII, and else Windows-1252. An Error for UTF-32, for UTF-16 that is damaged, and for bytes that are in
/// no text.
Expected<DecodedText> decode(std::string_view bytes);

}  // namespace ssbroute::formats

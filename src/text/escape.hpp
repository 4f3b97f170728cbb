// Makes untrusted text safe to show in a terminal or a document.
#pragma once

#include <string>
#include <string_view>

namespace ssbroute {

/// Returns valid UTF-8 on one line. Control characters, including those that change the writing direction,
/// are written as `\u001b`. Invalid bytes and the characters that XML forbids become U+FFFD.
std::string visible(std::string_view text);

/// Like `visible`, but keeps line feeds and tabs.
std::string printable(std::string_view text);

/// Escapes the markup of XML and HTML, for element content or a double-quoted attribute.
std::string escape_markup(std::string_view text);

}  // namespace ssbroute

// Removes what email programs and consoles add to a script or an export.
#pragma once

#include <string>

namespace ssbroute::formats {

/// Removes the `>` of quoted emails and sqlcmd's `1> ` prompts, and replaces box-drawing characters with
/// ASCII.
std::string without_quotation(std::string text);

/// Removes color codes and a final Ctrl-Z, and ends the lines with line feeds.
std::string without_console_codes(std::string text);

}  // namespace ssbroute::formats

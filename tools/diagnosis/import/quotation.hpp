// Removes the prefixes that email programs and consoles add to lines.
#pragma once

#include <string>

namespace ssbroute::formats {

/// Removes the `>` of quoted emails and sqlcmd's `1> ` prompts, and replaces box-drawing characters with
/// ASCII.
std::string without_quotation(std::string text);

}  // namespace ssbroute::formats

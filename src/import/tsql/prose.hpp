// Sentences around a script that was pasted from an email or a ticket.
#pragma once

#include <string_view>

namespace ssbroute::formats::tsql {

/// If the line is a sentence with an apostrophe, which would open a string: the line, up to any statement
/// that follows the sentence. Otherwise empty.
std::string_view leading_prose(std::string_view line);

}  // namespace ssbroute::formats::tsql

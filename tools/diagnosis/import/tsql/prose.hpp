// Sentences around a script that was pasted from an email or a ticket.
#pragma once

#include <string_view>

namespace ssbroute::formats::tsql {

/// Detects a sentence whose apostrophe would otherwise open a string. Returns the line up to any statement
/// that follows the sentence, or nothing if the line is not such a sentence.
std::string_view leading_prose(std::string_view line);

}  // namespace ssbroute::formats::tsql

// Searches T-SQL for words without parsing it. The functions accept damaged and truncated files.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

namespace ssbroute::formats {

/// Shows the keywords of a script that is refused for its zero bytes, so that it is not skipped as unrelated.
std::string without_zero_bytes(std::string_view script);

/// Whether a statement outside comments defines a Service Broker object or option, or begins a dialog.
bool has_broker_statement(std::string_view script);

/// Whether these words, in lower case and with single spaces, occur outside comments.
bool has_phrase(std::string_view script, std::string_view words);
bool has_any_phrase(std::string_view script, std::initializer_list<std::string_view> phrases);

/// Like has_broker_statement, but also counts the views of broker objects and the settings that dialogs need.
/// Only such text can raise a doubt about a database or object that it does not name.
bool mentions_broker(std::string_view script);

}  // namespace ssbroute::formats

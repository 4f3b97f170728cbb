// Searches T-SQL for words without parsing it. The functions accept any encoding, and truncated files.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace ssbroute::formats {

/// Dropping the other bytes reduces UTF-16, byte order marks and every code page to ASCII.
std::string ascii_only(std::string_view bytes);

/// Whether a statement outside comments defines a Service Broker object or option, or begins a dialog.
bool has_broker_statement(std::string_view bytes);

/// Whether these words, in lower case and with single spaces, occur outside comments.
bool has_phrase(std::string_view bytes, std::string_view words);

/// Like has_broker_statement, but also counts the views of broker objects and the settings that dialogs need.
/// Only such text can raise a doubt about a database or object that it does not name.
bool mentions_broker(std::string_view bytes);

/// The lowercase names of the queues and contracts that a script in UTF-8 creates, apart from dynamic SQL.
std::vector<std::string> created_queues_and_contracts(std::string_view script);

}  // namespace ssbroute::formats

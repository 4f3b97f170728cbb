// Reads text that the grammar rejects, or that is only partly known. The results are upper bounds: they may
// put facts in doubt or choose what to parse, but must not make anything certain.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/import/catalog/change.hpp"
#include "diagnosis/import/tsql/statement.hpp"

namespace ssbroute::formats {

/// The changes to every object that the text names. `database` is the current one.
Changes possible_changes(std::string_view text, std::string const& database);

/// The changes that the unknown pieces of a text can add. A piece is assumed to be a name or value if the
/// preceding text requires one.
Changes changes_in_unknown_pieces(std::string_view text, std::string const& database);

/// The database, schema and object in a string such as `dbo.Inbox`, as the renaming of a queue.
Change object_named(std::string_view name, std::string const& database);

/// `KIND NAME`, in lowercase, for each queue, contract, message type and service that a script creates
/// outside dynamic SQL.
std::vector<std::string> created_objects(std::string_view script);

/// The offset of the END that closes the text, if it begins with a plain BEGIN.
std::optional<std::size_t> closing_end(std::string_view body);

/// The statements that follow the first one if the text is split at semicolons. A semicolon inside
/// BEGIN ... END does not count, because a part of a block cannot run.
std::vector<std::string_view> statements_after_first(std::string_view text);

/// Whether partly known dynamic SQL is worth parsing in a file that never mentions Service Broker.
bool may_concern_routing(std::string_view dynamic_sql);

}  // namespace ssbroute::formats

// Determines which facts a statement can change. The interpreter decides whether the statement runs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/import/catalog/change.hpp"
#include "diagnosis/import/tsql/statement.hpp"

namespace ssbroute::formats {

/// Empty if a part of the name is only known at run time.
std::string known_name(std::string const& name);

/// The changes that a statement itself makes, excluding nested statements. `database` is the
/// current database, or empty if that is only known at run time.
Changes changes_of(Statement const& statement, std::string const& database);

/// Whether the call is to a system procedure that renames, attaches or detaches something, or sets a database
/// option.
bool is_system_procedure(ProcedureCall const& call);
/// The changes of such a procedure. Arguments that are only known at run time contain `unknown_text`.
Changes changes_of_call(ProcedureCall const& call, std::vector<std::string> const& arguments,
                        std::string const& database);

/// The renaming of the queue that a string such as `dbo.Inbox` names.
Change queue_named(std::string_view name, std::string const& database);

/// The changes that the unknown pieces of dynamic SQL can add. A piece is assumed to be a name or value if
/// the preceding text requires one.
Changes changes_in_unknown_pieces(std::string_view text, std::string const& database);

/// Whether the statement itself changes a fact, or calls a system procedure that may.
bool may_change_facts(Statement const& statement);

/// Whether any statement, including nested ones, changes a fact, sends a message, or runs dynamic SQL or USE.
bool concerns_routing(std::vector<Statement> const& statements);

/// Whether the statement itself is THROW, or RAISERROR with a severity that may be that of an error.
bool raises_error(Statement const& statement);

/// Whether the statement at `index` disables a queue or restricts a database, and a later one of the list
/// reverses that before anything can skip it. The caller must rule out that an error skips it.
bool is_temporary(std::vector<Statement> const& statements, std::size_t index, std::string const& database);

/// The change of an IF without ELSE whose only statement changes one fact.
std::optional<Change> only_change(If const& statement, std::string const& database);

/// A statement is cleanup if it, with its nested statements, only drops or disables things.
enum class Purpose : std::uint8_t { neutral, cleanup, setup };
Purpose purpose_of(Statement const& statement);

}  // namespace ssbroute::formats

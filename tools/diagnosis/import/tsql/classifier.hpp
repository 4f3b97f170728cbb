// Determines which facts a statement can change. The interpreter decides whether the statement runs.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "diagnosis/import/catalog/change.hpp"
#include "diagnosis/import/tsql/statement.hpp"

namespace ssbroute::formats {

/// Empty if a part of the name is only known at run time.
std::string known_name(std::string const& name);

/// The endpoint belongs to no database, but an empty name in a Change means every database.
inline constexpr auto server_level = "master";

/// `service` is empty if the statement gives none.
Change route_change(Action action, std::string const& database, std::string const& route,
                    std::optional<std::string> const& service);

/// The changes that a statement itself makes, excluding nested statements. `database` is the
/// current database, or empty if that is only known at run time.
Changes changes_of(Statement const& statement, std::string const& database);

/// Whether the call is to a system procedure that renames, attaches or detaches something, or sets a database
/// option.
bool is_system_procedure(ProcedureCall const& call);
/// The changes of such a procedure. Arguments that are only known at run time contain `unknown_text`.
Changes changes_of_call(ProcedureCall const& call, std::vector<std::string> const& arguments,
                        std::string const& database);

/// Whether the statement itself changes a fact, or calls a system procedure that may.
bool may_change_facts(Statement const& statement);

/// Whether any statement, including nested ones, changes a fact, sends a message, or runs dynamic SQL or USE.
bool concerns_routing(std::vector<Statement> const& statements);

/// Whether the statement itself is THROW, or RAISERROR with a severity that may be that of an error.
bool raises_error(Statement const& statement);

/// The change of an ALTER that switches a named queue or a mode of a named database, with lowercase names.
std::optional<Change> switched_by(Statement const& statement, std::string const& database);

/// A statement is cleanup if it, with its nested statements, only drops or disables things.
/// Turning on the activation of a queue is setup.
enum class Purpose : std::uint8_t { neutral, cleanup, setup };
Purpose purpose_of(Statement const& statement);

}  // namespace ssbroute::formats

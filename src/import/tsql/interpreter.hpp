// Scripts executed: what they do to instances, and the messages that they would send.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "files/source.hpp"
#include "import/catalog/reported.hpp"
#include "import/catalog/servers.hpp"
#include "import/tsql/sqlcmd.hpp"
#include "model/message.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::formats {

/// A message that BEGIN DIALOG or an event notification would send.
struct ScriptMessage {
    /// The name of the server that it is in.
    std::string server;
    Message message;
    Place place;
    /// Empty if the name is only known at run time.
    std::optional<ServiceName> from_service_name = std::nullopt;
    DialogFacts dialog = {};
};

/// Where a script starts, and what it sees.
struct ScriptStart {
    /// The server that it is connected to until it says `:connect`. `.`, `(local)`, `localhost`, `127.0.0.1`
    /// and `::1` mean this one too.
    std::string server;
    /// Nothing: master, where sqlcmd starts. What is done there because nothing else was said is reported.
    std::optional<std::string> database = std::nullopt;
    /// What LIFETIME counts from.
    UtcTime now;
    ReadIncluded read_included;
};

struct ScriptResult {
    /// In the order in which they would be sent; those that are equal once, at their first place.
    std::vector<ScriptMessage> messages;
    /// By place; what a place says several times over, as in a loop, is here once. Errors: what the server
    /// refuses. Notes: what is assumed, and what is not executed because it is not known.
    std::vector<Reported> reported;
    /// Something in it concerns routing, or could not be read. Nothing does in what is no script at all.
    bool concerns_routing = false;
};

/// Executes a script in UTF-8, statement by statement.
///
/// - A database first met is assumed, with a note. `USE` in a string that is executed ends with the string;
///   variables are those of a batch, or of a string with its own parameters.
/// - A condition is evaluated against what the server is known to have. A database that it asks for is there,
///   unless the statement creates or drops it. Nothing is executed that stands after a condition which is not
///   known, neither branch; variables that it assigns are not known afterwards. A check that only complains
///   or leaves is assumed to go on: the script is meant for a server that passes it.
/// - A loop is executed as long as its condition is known to hold, a thousand times at most, and so is a
/// batch that GO
///   repeats.
/// - What the server refuses ends the TRY that it is in, and CATCH is executed; after `:on error exit` it
/// ends the
///   script behind its batch; else it ends nothing. GOTO and ROLLBACK are reported and not followed.
/// - Dynamic SQL and dialog targets that are not constant are reported as not evaluated.
/// - Wherever something that was not evaluated may change where messages go, the server is told to doubt
///   (Server::doubt).
/// - Dialogs in a procedure, or under a condition that was not evaluated, are messages too.
/// - A statement that might have run makes the facts that it would change unknown.
/// - A closing teardown that drops a sending database is skipped, with a warning.
/// - 'CURRENT DATABASE' is the identifier of the current database. Where that is not known, the database gets
///   one that stands for it, with a note.
/// - A script that does far more than its length warrants is cut off, with an error.
///
/// `variables` are changed by `:setvar`.
ScriptResult run_script(Source const& source, ScriptStart const& start, Servers& servers,
                        ScriptVariables& variables);

}  // namespace ssbroute::formats

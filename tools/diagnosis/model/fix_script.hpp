// Graded fixes, and the script that applies them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "diagnosis/model/fix_condition.hpp"
#include "formats/sql/change.hpp"
#include "formats/sql/script.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::sql {

enum class Grade : std::uint8_t {
    verified,       ///< checked against the routing model and the given files; executable
    needs_value,    ///< has a placeholder for something that no file gives; commented out
    your_decision,  ///< a guess, or a change with consequences; commented out
};

struct Fix {
    Change change;
    Grade grade = Grade::your_decision;
    /// Sentences to read first: a side effect, the missing value and how to find it, or the consequence.
    std::string note = {};
    /// For the DBA's decision: the databases that may be meant, a sentence each, and the question to settle.
    std::vector<std::string> candidates = {};
    std::string question = {};
    /// The only candidate repeats the cause and the fix, so the terminal output omits it.
    bool is_candidate_obvious = false;
    /// Why the planner left the fix to the DBA.
    std::optional<diagnosis::Condition> failed_condition = {};
    /// The new route has the addresses of the route that it renews or corrects in the same table.
    bool keeps_addresses = false;
};

struct FixStep {
    /// The name to connect to. Empty if the input does not name the server.
    std::string server;
    /// The problem that the step solves, as a sentence.
    std::string reason;
    Fix fix;
};

/// How a script recognizes the server that it is meant for.
struct ServerCheck {
    /// The values that @@SERVERNAME may have.
    std::vector<std::string> names = {};
    /// Databases that the server has. They are checked if no name is known.
    std::vector<std::string> databases = {};
};

struct FixPlan {
    std::vector<FixStep> steps = {};
    /// Problems for which there is no statement, a sentence each.
    std::vector<std::string> remaining = {};
    /// Whether the input has several servers, even if only one of them needs a change.
    bool has_several_servers = false;
    /// By the name to connect to. A server without an entry must have that name.
    std::map<std::string, ServerCheck, std::less<>> checks = {};
};

/// A script for sqlcmd or SSMS. It checks its server, stops at the first error, can be run twice, and
/// has the undo statement beside each change. Only verified steps execute.
std::string fix_script(FixPlan const& plan, UtcTime now, Login const& login = {});

/// How many steps that script executes. The others are commented out.
std::size_t count_executable(FixPlan const& plan);

/// Whether the text has the heading of such a script, or its check of the server.
bool is_fix_script(std::string_view text);

}  // namespace ssbroute::sql

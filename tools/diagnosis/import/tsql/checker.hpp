// Decides whether a statement fails, may fail or succeeds, whether or not it is known to run.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "diagnosis/import/catalog/server.hpp"
#include "diagnosis/import/tsql/evaluation.hpp"
#include "diagnosis/import/tsql/interpreter.hpp"
#include "diagnosis/import/tsql/statement.hpp"

namespace ssbroute::formats {

/// The result of a statement, if it runs.
struct Prospect {
    /// If one is an error, the statement certainly fails.
    Complaints complaints = {};
    /// Set if it may fail, depending on facts in doubt.
    std::optional<Doubt> may_fail = {};
    /// As Complaint::ends_batch, for that failure.
    bool may_end_batch = false;
    /// The catalog depends on whether it fails. It does not for a DROP of an object that may be missing.
    bool is_effect_in_doubt = false;
    /// The objects that it creates, drops or, with Action::alters, needs.
    Changes objects = {};
};

/// Whether an object that is in doubt exists whenever the current statement runs. Empty if that is not known.
using KnownHere = std::function<std::optional<bool>(Change const& object)>;

struct Circumstances {
    ScriptStart const& start;
    Strictness strictness;
    bool has_queues;  ///< the script names a queue
    bool is_certain;  ///< it runs in a known database, and a `$(` in its names is literal text
    KnownHere known_here;
    /// Whether a procedure exists in a database.
    std::function<Presence(std::string const& database, QueueName const& name)> procedure;
    Work& work;
};

/// `database` is the current one.
Prospect check(Statement const& statement, Server const& server, std::string const& database,
               Circumstances const& at);

Complaints dropped_earlier(std::string const& database);
/// Says that the name is not that of the Service Broker endpoint.
std::string other_endpoint(EndpointFacts const& endpoint, Name const& name);

bool has_error(Complaints const& complaints);

}  // namespace ssbroute::formats

// The entry point of `where`: the verdict on each message, its cause and its fix.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/estate/estate.hpp"
#include "diagnosis/model/fix_script.hpp"
#include "diagnosis/progress.hpp"
#include "diagnosis/status/transmission_status.hpp"
#include "diagnosis/status/waiting.hpp"
#include "diagnosis/walk/first_outcomes.hpp"
#include "model/scenario.hpp"
#include "oracle/explanation.hpp"
#include "oracle/limits.hpp"

namespace ssbroute::diagnosis {

struct Question {
    /// Without a message, the question is about the estate's known conversations. A message without an origin
    /// database comes from outside, and from each database that mentions its service.
    std::optional<Message> message = {};
    std::optional<ServiceName> from_service = {};
    /// Without an origin, keep only the senders that the input has messages from, or else only databases.
    bool prefers_known_senders = false;
    /// Answer as if the verified fixes had been applied.
    bool after_fixes = false;
    /// Whether traces list the expired routes of a table, of which there can be many.
    bool lists_expired_routes = false;
    Limits limits = {};
    ReportProgress progress = {};
};

enum class Verdict : std::uint8_t { arrives, blocked, cannot_tell };

/// The limits of a verdict of `arrives`.
inline constexpr std::string_view not_checked =
    "The message's type, whether activation runs, endpoint security, LISTENER_IP, certificates, permissions, "
    "firewalls and DNS were not checked.";

enum class HopResult : std::uint8_t { passed_on, delivered, blocked, unknown };

/// One permitted outcome of one routing decision on a round trip.
struct PathHop {
    Leg leg = Leg::message;
    std::string server;
    /// The message as this server sees it. An identifier that was not given is omitted.
    Message message;
    /// The database whose routes decide, and the chosen route. Either can be empty.
    std::string table = {};
    std::string route = {};
    HopResult result = HopResult::unknown;
    /// Where the message is sent, and the given server with that host name. Either can be empty.
    std::string address = {};
    std::string next_server = {};
    /// The database that receives the message, if any.
    std::string database = {};
    /// Why the hop is blocked or unknown: an index into the answer's diagnostics.
    std::optional<std::size_t> diagnostic = {};
};

struct MessageAnswer {
    std::string server;
    /// The first decision.
    Scenario scenario;
    std::optional<ServiceName> from_service = {};
    /// How many messages the answer represents in a summary.
    std::uint64_t count = 0;
    /// Set if the first decision exceeds the limits. Nothing below is filled in then.
    std::optional<Error> error = {};
    /// Outcomes of the first decision, permitted ones first. The first `most_explained` have a trace.
    std::vector<ExplainedOutcome> outcomes = {};
    Verdict verdict = Verdict::cannot_tell;
    std::vector<PathHop> path = {};
    /// In the order in which to fix them. Includes those that appear only once earlier ones are fixed.
    std::vector<Diagnostic> diagnostics = {};
    std::vector<Doubt> assumptions = {};
    /// The message's transmission_status, compared with the outcomes.
    std::optional<StatusComparison> status = {};
    /// For messages from a transmission queue. The diagnostics also describe a backlog.
    std::optional<Waiting> waiting = {};
    /// The message comes from the question. `waiting` then describes the other messages for its destination.
    bool is_asked = false;

    static constexpr std::size_t most_explained = most_explained_outcomes;
};

/// Messages with the same cause (groups.hpp).
struct MessageGroup {
    std::uint64_t messages = 0;
    /// Indexes into the answers. The first one is the example.
    std::vector<std::size_t> answers = {};
};

struct Diagnosis {
    /// The estate that the answers describe.
    Estate estate;
    /// One for each distinct message.
    std::vector<MessageAnswer> answers = {};
    /// The index of the answer to each message, in input order.
    std::vector<std::size_t> order = {};
    /// Largest first. If the input has waiting messages, only those are counted.
    std::vector<MessageGroup> groups = {};
    sql::FixPlan plan = {};
};

/// Fails if the question names a database that no server has.
Expected<Diagnosis> diagnose(Estate const& estate, Question const& question = {});

}  // namespace ssbroute::diagnosis

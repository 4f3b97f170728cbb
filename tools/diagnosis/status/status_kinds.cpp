// The kinds that report a message's transmission_status.
#include <array>

#include "diagnosis/topics.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr std::array status_kinds = {
    KindEntry{
        .kind = Kind::reported_by_the_server,
        .id = "reported-by-the-server",
        .severity = Severity::error,
        .sentence = "A message's transmission_status reports something that the routes do not explain.",
        .remedy = "Follow the advice for that status.",
        .example_command = "where",
        .example_language = "json",
        .example = R"(
{"sys.routes": [{"database_name": "Sales", "name": "ToStock", "remote_service_name": "Stock",
                 "address": "TCP://parts:4022"}],
 "sys.transmission_queue": [{"database_name": "Sales", "to_service_name": "Stock",
     "transmission_status": "DNS lookup failed with error: '11001(No such host is known.)'."}]})",
    },
    KindEntry{
        .kind = Kind::message_backlog,
        .id = "message-backlog",
        .severity = Severity::warning,
        .sentence = "Messages have waited in a transmission queue for 15 minutes or more.",
        .remedy = "Run `ssbroute where` with the exports of all servers on their path.",
        .example_language = "json",
        .example = R"(
{"sys.routes": [{"database_name": "Sales", "name": "ToStock", "remote_service_name": "Stock",
                 "address": "TCP://parts:4022"}],
 "sys.transmission_queue": [{"database_name": "Sales", "to_service_name": "Stock",
                             "message_count": 500, "enqueue_time": "2020-01-01T00:00:00"}]})",
    },
    KindEntry{
        .kind = Kind::status_disagrees,
        .id = "status-disagrees",
        .severity = Severity::note,
        .sentence = "A message's transmission_status contradicts the given routes.",
        .remedy = "Wait for the server to retry, then export again.",
        .example_command = "where",
        .example_language = "json",
        .example = R"(
{"sys.routes": [{"database_name": "Sales", "name": "ToStock", "remote_service_name": "Stock",
                 "address": "TCP://parts:4022"}],
 "sys.transmission_queue": [{"database_name": "Sales", "to_service_name": "Stock",
     "transmission_status": "No route matches the target service name for this conversation."}]})",
    },
};

}  // namespace

Topic status_topic() { return {"Transmission status", status_kinds}; }

}  // namespace ssbroute::diagnosis

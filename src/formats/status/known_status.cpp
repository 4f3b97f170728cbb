#include "formats/status/known_status.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <vector>

#include "model/ascii.hpp"

namespace ssbroute {
namespace {

constexpr std::string_view compare_names =
    "Compare the service name with sys.routes in the sending database and sys.services in the target "
    "database. Service names are case-sensitive.";
constexpr std::string_view create_a_route =
    "In the sending database, create a route with the exact service name and the address of the server that "
    "hosts the service.";
constexpr std::string_view check_the_network =
    "Check that the server in the route's address is running, that its Service Broker endpoint listens on "
    "that port, and that no firewall blocks the port.";
constexpr std::string_view check_the_endpoint =
    "Check sys.service_broker_endpoints on the sending server. Create an endpoint if there is none, or start "
    "it with ALTER ENDPOINT ... STATE = STARTED.";
constexpr std::string_view grant_connect =
    "On each server, check that the other server's account or certificate has a login with CONNECT "
    "permission on the endpoint.";
constexpr std::string_view check_endpoint_certificates =
    "Check that each endpoint's certificate in master is valid now and has a private key, and that the other "
    "server has its public key.";
constexpr std::string_view replace_the_user_certificate =
    "Create a new certificate for that user (see sys.certificates in the sending database), and install its "
    "public key in the other database.";
constexpr std::string_view set_up_dialog_security =
    "Create a remote service binding for a user that owns the target's certificate. If the messages need no "
    "dialog security, begin new dialogs WITH ENCRYPTION = OFF.";
constexpr std::string_view enable_the_queue =
    "Five consecutive rollbacks disable a queue, so look for a poison message first. Then run ALTER QUEUE "
    "... WITH STATUS = ON in the target database.";
constexpr std::string_view wait_for_the_retry =
    "This is usually temporary. SQL Server retries the message automatically.";
constexpr std::string_view end_the_conversation =
    "Have the application receive the remaining messages and then run END CONVERSATION.";
constexpr std::string_view read_the_error =
    "Read the error message in the sending service's queue, and then run END CONVERSATION.";

// The first match wins.
constexpr std::array known_statuses = {
    // Routing.
    KnownStatus{9750, "no route matches", GoesWith::its_own_reason, "no route matches", create_a_route},
    KnownStatus{std::nullopt, "no route for service", GoesWith::nothing_found, "no route was found",
                compare_names},
    KnownStatus{9770, "locating routes", GoesWith::its_own_reason, "a dynamic routing request is pending",
                "Check that the service SQL/ServiceBroker/BrokerConfiguration responds, or create the route "
                "yourself."},
    KnownStatus{9785, "invalid address specified", GoesWith::its_own_reason, "the address is invalid",
                "Correct the route's address. The format is TCP://host:port."},
    KnownStatus{9789, "broker is disabled in msdb", GoesWith::its_own_reason,
                "Service Broker is disabled in msdb",
                "Stop SQL Server Agent, run ALTER DATABASE msdb SET ENABLE_BROKER WITH NO_WAIT, and start "
                "the Agent again."},
    KnownStatus{
        9791, "disabled in the sender", GoesWith::its_own_reason,
        "Service Broker is disabled in the sending database",
        "Enable it with ALTER DATABASE ... SET ENABLE_BROKER WITH NO_WAIT, unless the database is a copy of "
        "one that is "
        "still in use. A copy needs NEW_BROKER, which discards its conversations and waiting messages."},
    KnownStatus{9792, "forwarding is disabled", GoesWith::its_own_reason, "message forwarding is disabled",
                "If the service is on that server, give its msdb a LOCAL route. If the server is meant to "
                "forward, set MESSAGE_FORWARDING = ENABLED on its endpoint."},
    KnownStatus{9793, "target service name could not be found", GoesWith::nothing_found,
                "the target service or a route to it was not found", compare_names},
    KnownStatus{9795, "could not find the target broker", GoesWith::its_own_reason,
                "the target broker is not on this server",
                "Compare the conversation's broker identifier with service_broker_guid in sys.databases."},
    KnownStatus{9796, "matched a local route", GoesWith::its_own_reason,
                "a LOCAL route matches, but the service is not on this server", create_a_route},

    // The network.
    KnownStatus{
        9753, "target service broker is unreachable", GoesWith::network, "the target broker is unreachable",
        "Check that the server in the route's address has the service, and that its msdb has a route to it. "
        "Then check that server's endpoint, its port and the firewalls."},
    KnownStatus{9748, "protocol transport is not available", GoesWith::network,
                "the Service Broker transport is unavailable", check_the_endpoint,
                StatusKind::failed_connection},
    KnownStatus{9666, "transport is disabled or not configured", GoesWith::network,
                "the Service Broker transport is disabled or not configured", check_the_endpoint,
                StatusKind::failed_connection},
    KnownStatus{9666, "endpoint is in disabled or stopped state", GoesWith::network,
                "the Service Broker endpoint is disabled or stopped", check_the_endpoint,
                StatusKind::failed_connection},
    KnownStatus{std::nullopt, "transport layer is unavailable", GoesWith::network,
                "the Service Broker transport is unavailable", check_the_endpoint,
                StatusKind::failed_connection},
    KnownStatus{9751, "authentication failed with error", GoesWith::network, "endpoint authentication failed",
                grant_connect, StatusKind::failed_connection, SecurityFault::handshake},
    KnownStatus{9752, "connection was refused", GoesWith::network, "the connection was refused",
                grant_connect, StatusKind::failed_connection, SecurityFault::handshake},
    KnownStatus{9754, "connection attempt failed", GoesWith::network, "the connection attempt failed",
                check_the_network, StatusKind::failed_connection},
    KnownStatus{9755, "error occurred while receiving data", GoesWith::network,
                "the connection failed while receiving",
                "Read the other server's error log, and compare the AUTHENTICATION and ENCRYPTION settings "
                "of both endpoints.",
                StatusKind::failed_connection},
    KnownStatus{9756, "connecting to an adjacent broker", GoesWith::network, "the connection attempt failed",
                check_the_network, StatusKind::failed_connection},
    KnownStatus{9757, "network protocol error", GoesWith::network, "a network protocol error occurred",
                "Check that the route uses the port of the Service Broker endpoint.",
                StatusKind::failed_connection},
    KnownStatus{9758, "login protocol negotiation", GoesWith::network, "login negotiation failed",
                "Give both endpoints compatible AUTHENTICATION and ENCRYPTION settings.",
                StatusKind::failed_connection, SecurityFault::handshake},
    KnownStatus{9759, "error occurred while sending data", GoesWith::network,
                "the connection failed while sending", check_the_network, StatusKind::failed_connection},
    KnownStatus{28034, "does not have connect permission on the endpoint", GoesWith::network,
                "a login lacks CONNECT permission on the endpoint", grant_connect,
                StatusKind::failed_connection, SecurityFault::handshake},
    KnownStatus{28035, "certificate used by the peer is invalid", GoesWith::network,
                "the peer's endpoint certificate is invalid", check_endpoint_certificates,
                StatusKind::failed_connection, SecurityFault::handshake},
    KnownStatus{28036, "certificate used by this endpoint was not found", GoesWith::network,
                "the endpoint has no usable certificate", check_endpoint_certificates,
                StatusKind::failed_connection, SecurityFault::credential},
    KnownStatus{std::nullopt, "connection handshake failed", GoesWith::network,
                "the connection handshake failed",
                "Compare the AUTHENTICATION and ENCRYPTION settings and the certificates of both endpoints.",
                StatusKind::failed_connection, SecurityFault::handshake},
    KnownStatus{std::nullopt, "public key certificate associated with this sql server", GoesWith::network,
                "the endpoint has no usable certificate", check_endpoint_certificates,
                StatusKind::failed_connection, SecurityFault::credential},
    KnownStatus{
        9783, "dns lookup failed", GoesWith::network, "the host name cannot be resolved",
        "Check the spelling of the host in the route's address, and that the sending server can resolve it.",
        StatusKind::failed_connection},
    KnownStatus{9787, "processing broker mirroring routes", GoesWith::mirrored,
                "a mirrored route cannot be used",
                "Check that both mirroring partners in the route are running and reachable."},
    KnownStatus{9794, "broker mirroring manager", GoesWith::mirrored, "mirrored routes are not ready yet",
                wait_for_the_retry, StatusKind::temporary},

    // The target.
    KnownStatus{9749, "target queue is busy", GoesWith::local, "the target queue is busy", wait_for_the_retry,
                StatusKind::temporary},
    KnownStatus{9617, "is currently disabled", GoesWith::local, "the target queue is disabled",
                enable_the_queue},
    KnownStatus{std::nullopt, "target queue is disabled", GoesWith::local, "the target queue is disabled",
                enable_the_queue},
    KnownStatus{28021, "delivered to the local service", GoesWith::local,
                "delivery to the local service failed",
                "Check that the target queue is enabled and that the service accepts the dialog's contract, "
                "and read the error log."},
    KnownStatus{28005, "enqueueing a message in the target queue", GoesWith::any,
                "the message cannot be added to the target queue",
                "Resolve the error quoted in the status. The error log may have more details."},
    KnownStatus{28012, "service broker in the target database is unavailable", GoesWith::any,
                "Service Broker is unavailable in the target database",
                "Check is_broker_enabled, is_read_only and user_access_desc of the target database in "
                "sys.databases."},
    KnownStatus{28056, "does not have control permission on the service", GoesWith::any,
                "a user lacks CONTROL permission on the service",
                "Check that the dialog's certificate belongs to the intended user, and that this user owns "
                "the service or has CONTROL permission on it.",
                StatusKind::other, SecurityFault::credential},

    // Dialog security.
    KnownStatus{9727, "no remote service binding", GoesWith::any,
                "dialog security needs a remote service binding", set_up_dialog_security, StatusKind::other,
                SecurityFault::credential},
    KnownStatus{9731, "no security certificate bound", GoesWith::any,
                "dialog security needs a certificate for a database user", replace_the_user_certificate,
                StatusKind::other, SecurityFault::credential},
    KnownStatus{9733, "no private key for the security certificate", GoesWith::any,
                "a user's certificate has no private key", replace_the_user_certificate, StatusKind::other,
                SecurityFault::credential},
    KnownStatus{9737, "is password protected", GoesWith::any,
                "the private key of a user's certificate is password-protected",
                "Protect the key with the database master key instead: ALTER CERTIFICATE ... WITH PRIVATE "
                "KEY (DECRYPTION BY PASSWORD = '...').",
                StatusKind::other, SecurityFault::credential},
    KnownStatus{
        9767, "disabled for use with begin dialog", GoesWith::any,
        "a user's certificate is not active for dialogs",
        "If the certificate should be in use, run ALTER CERTIFICATE ... WITH ACTIVE FOR BEGIN_DIALOG = ON.",
        StatusKind::other, SecurityFault::credential},
    KnownStatus{28024, "is not yet valid. either wait", GoesWith::any,
                "a user's certificate is not valid yet",
                "Wait until the certificate's start_date, which is in UTC, or install one that is valid now.",
                StatusKind::other, SecurityFault::credential},
    KnownStatus{28025, "has expired. create or install", GoesWith::any, "a user's certificate has expired",
                replace_the_user_certificate, StatusKind::other, SecurityFault::credential},
    KnownStatus{std::nullopt, "dialog security is", GoesWith::any, "dialog security is unavailable",
                set_up_dialog_security, StatusKind::other, SecurityFault::credential},
    KnownStatus{std::nullopt, "security certificate", GoesWith::any, "a user's certificate cannot be used",
                replace_the_user_certificate, StatusKind::other, SecurityFault::credential},
    KnownStatus{std::nullopt, "master key", GoesWith::any,
                "a database master key is missing or cannot be opened",
                "Check that both databases have a master key that is encrypted by the service master key "
                "(is_master_key_encrypted_by_server in sys.databases).",
                StatusKind::other, SecurityFault::master_key},

    // The server as a whole.
    KnownStatus{9771, "manager is disabled in single-user mode", GoesWith::any,
                "the server is in single-user mode",
                "When maintenance is complete, restart the server in multi-user mode."},
    KnownStatus{9780, "broker manager is initializing", GoesWith::any, "Service Broker is starting",
                wait_for_the_retry, StatusKind::temporary},
    KnownStatus{9781, "broker manager is shutting down", GoesWith::any, "Service Broker is shutting down",
                wait_for_the_retry, StatusKind::temporary},
    KnownStatus{
        28075, "the sender's database is in single user mode", GoesWith::any,
        "the sending database is in single-user mode",
        "When maintenance is complete, run ALTER DATABASE ... SET MULTI_USER on the sending database."},
    KnownStatus{9790, "in single user mode", GoesWith::any, "msdb is in single-user mode",
                "When maintenance is complete, run ALTER DATABASE msdb SET MULTI_USER."},
    KnownStatus{9788, "routing information is not available", GoesWith::any, "msdb is unavailable",
                "Check state_desc of msdb in sys.databases."},
    KnownStatus{9797, "routing information is currently being updated", GoesWith::any,
                "the routes are being updated", wait_for_the_retry, StatusKind::temporary},
    KnownStatus{9798, "could not be classified", GoesWith::any, "the message could not be classified",
                "Trace the Broker:Message Classify event to see the reason."},
    KnownStatus{9779, "received an end conversation message", GoesWith::any,
                "the other side ended the conversation", end_the_conversation, StatusKind::ended},
    KnownStatus{9784, "received an error message", GoesWith::any,
                "the other side ended the conversation with an error", read_the_error,
                StatusKind::ended_with_error},
};

// In every language, the transport quotes an error of the operating system as `10060(text)`.
bool quotes_system_error(std::string_view status) {
    auto const ends_number = [](char last, char next) { return last >= '0' && last <= '9' && next == '('; };
    return std::adjacent_find(status.begin(), status.end(), ends_number) != status.end();
}

}  // namespace

KnownStatus const* known_status(std::string_view transmission_status) {
    auto const lower = ascii::lower(transmission_status);
    auto const known =
        std::find_if(known_statuses.begin(), known_statuses.end(),
                     [&](KnownStatus const& one) { return lower.find(one.part) != std::string::npos; });
    return known == known_statuses.end() ? nullptr : &*known;
}

bool is_blank_status(std::string_view transmission_status) {
    return transmission_status.find_first_not_of(" \t\r\n") == std::string_view::npos;
}

StatusKind status_kind(std::string_view transmission_status) {
    if (is_blank_status(transmission_status)) return StatusKind::blank;
    auto const* status = known_status(transmission_status);
    if (status == nullptr)
        return quotes_system_error(transmission_status) ? StatusKind::failed_connection : StatusKind::other;
    return status->kind;
}

SecurityFault security_fault(std::string_view transmission_status) {
    auto const fault_of = [](auto const* one) {
        return one != nullptr ? one->security : SecurityFault::none;
    };
    return std::max(fault_of(known_status(transmission_status)), fault_of(inner_error(transmission_status)));
}

std::string summarize_status(std::string_view transmission_status) {
    auto const* status = known_status(transmission_status);
    auto const* inner = inner_error(transmission_status);
    if (status == nullptr && inner == nullptr) return {};
    auto meaning = status != nullptr ? status->meaning : std::string_view();
    if (inner != nullptr) meaning = inner->meaning;
    std::vector<std::string> numbers;
    if (inner != nullptr && inner->number) numbers.push_back(fmt::format("error {}", *inner->number));
    if (status != nullptr && status->number) numbers.push_back(fmt::format("message {}", *status->number));
    return numbers.empty() ? std::string(meaning)
                           : fmt::format("{} ({})", meaning, fmt::join(numbers, " in "));
}

std::string redacted_status(std::string_view transmission_status) {
    if (is_blank_status(transmission_status)) return {};
    std::string text = "...";
    auto const add = [&](std::string_view part) { text += fmt::format(" {} ...", part); };
    auto const* status = known_status(transmission_status);
    if (status != nullptr) add(status->part);
    if (auto const* inner = inner_error(transmission_status))
        add(inner->number ? fmt::format("error: {},", *inner->number) : std::string(inner->part));
    if (status == nullptr && quotes_system_error(transmission_status)) add("system error 0(omitted)");
    return text;
}

StatusMeaning explain_status(std::string_view transmission_status) {
    if (is_blank_status(transmission_status))
        return {"The message has not been sent yet, or the other side has not acknowledged it.",
                "If it stays in the queue, check the return route: the target database needs a route to the "
                "sending service."};
    auto const reported = [&](std::string_view advice) {
        return StatusMeaning{fmt::format("SQL Server reports that {}: \"{}\"",
                                         summarize_status(transmission_status), transmission_status),
                             std::string(advice)};
    };
    if (auto const* inner = inner_error(transmission_status)) return reported(inner->advice);
    if (auto const* status = known_status(transmission_status)) return reported(status->advice);
    return {fmt::format("SQL Server reports: \"{}\"", transmission_status),
            "This status is not recognized. If it is not in English, look up the English text in "
            "sys.messages (same message_id, language_id 1033)."};
}

}  // namespace ssbroute

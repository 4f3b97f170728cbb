#include "diagnosis/status/known_status.hpp"

#include <algorithm>
#include <array>

#include "model/ascii.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr std::string_view compare_names =
    "Compare the service's name with sys.routes of the sending database, letter by letter.";
constexpr std::string_view create_a_route =
    "In the sending database: CREATE ROUTE with the service's exact name and the address of its server.";
constexpr std::string_view look_at_the_way =
    "Check that the server of the route's ADDRESS runs, that Service Broker listens at this port there, and "
    "that "
    "no firewall is between them.";
constexpr std::string_view look_at_the_endpoint =
    "Check that sys.service_broker_endpoints has an endpoint and that it is STARTED; else CREATE ENDPOINT or "
    "ALTER "
    "ENDPOINT ... STATE = STARTED.";
constexpr std::string_view let_the_server_in =
    "On the other server: GRANT CONNECT ON ENDPOINT to the account of this one, or exchange certificates.";
constexpr std::string_view renew_the_certificate_of_the_endpoint =
    "Give the endpoint a certificate in master that is valid now and has its private key.";
constexpr std::string_view renew_the_certificate_of_the_user =
    "Create a new certificate for this user (sys.certificates of the sending database), and install its "
    "public "
    "part at the other side.";
constexpr std::string_view secure_or_do_without =
    "CREATE REMOTE SERVICE BINDING with a user who has a certificate, or begin the dialog WITH ENCRYPTION = "
    "OFF.";
constexpr std::string_view create_a_master_key =
    "CREATE MASTER KEY ENCRYPTION BY PASSWORD = '...' in both databases, or begin the dialog WITH ENCRYPTION "
    "= "
    "OFF.";
constexpr std::string_view switch_the_queue_on =
    "ALTER QUEUE ... WITH STATUS = ON in the target's database. Five rollbacks in a row switch a queue off: "
    "look "
    "for the message that its reader cannot take.";
constexpr std::string_view try_again = "Wait: the message is tried again.";
constexpr std::string_view end_it = "Let the application end the conversation: END CONVERSATION.";
constexpr std::string_view look_at_the_mirror = "Check that both servers of the route's addresses run.";

// Of two that a text has, the first counts.
constexpr std::array known_statuses = {
    // Routes.
    KnownStatus{9750, "no route matches", GoesWith::its_own_reason, "no route matches", create_a_route},
    KnownStatus{std::nullopt, "no route for service", GoesWith::nothing_found, "no route is found",
                compare_names},
    KnownStatus{9770, "locating routes", GoesWith::its_own_reason,
                "a route is asked of the dynamic routing service",
                "Check that the service SQL/ServiceBroker/BrokerConfiguration answers, or create the route."},
    KnownStatus{9785, "invalid address specified", GoesWith::its_own_reason, "the address is not valid",
                "ALTER ROUTE ... WITH ADDRESS = 'TCP://server:port'."},
    KnownStatus{9789, "broker is disabled in msdb", GoesWith::its_own_reason,
                "the broker of msdb is disabled", "ALTER DATABASE msdb SET ENABLE_BROKER."},
    KnownStatus{9791, "disabled in the sender", GoesWith::its_own_reason,
                "the broker of the sending database is disabled",
                "ALTER DATABASE ... SET ENABLE_BROKER; after a restore SET NEW_BROKER, which ends all "
                "conversations."},
    KnownStatus{
        9792, "forwarding is disabled", GoesWith::its_own_reason,
        "the message would have to be forwarded, and forwarding is disabled",
        "ALTER ENDPOINT ... FOR SERVICE_BROKER (MESSAGE_FORWARDING = ENABLED), or a LOCAL route in msdb "
        "if the service is on this server."},
    KnownStatus{9793, "target service name could not be found", GoesWith::nothing_found,
                "the target service or a route to it is not found", compare_names},
    KnownStatus{9795, "could not find the target broker", GoesWith::its_own_reason,
                "the target broker is not in this instance",
                "Compare the identifier of the conversation with service_broker_guid of sys.databases."},
    KnownStatus{9796, "matched a local route", GoesWith::its_own_reason,
                "a LOCAL route matches, but the instance lacks the service", create_a_route},

    // The network.
    KnownStatus{9753, "target service broker is unreachable", GoesWith::network,
                "the target broker is unreachable", look_at_the_way},
    KnownStatus{9748, "protocol transport is not available", GoesWith::network,
                "this instance has no transport", look_at_the_endpoint},
    KnownStatus{9666, "transport is disabled or not configured", GoesWith::network,
                "this instance has no transport", look_at_the_endpoint},
    KnownStatus{std::nullopt, "transport layer is unavailable", GoesWith::network,
                "this instance has no transport", look_at_the_endpoint},
    KnownStatus{9751, "authentication failed with error", GoesWith::network,
                "the connection is not authenticated", let_the_server_in},
    KnownStatus{9752, "connection was refused", GoesWith::network, "the connection is refused",
                let_the_server_in},
    KnownStatus{9754, "connection attempt failed", GoesWith::network, "no connection is made",
                look_at_the_way},
    KnownStatus{9755, "error occurred while receiving data", GoesWith::network, "the connection broke",
                "Find out why the other server closes the connection: its error log, its endpoint's "
                "authentication and "
                "encryption."},
    KnownStatus{9756, "connecting to an adjacent broker", GoesWith::network, "no connection is made",
                look_at_the_way},
    KnownStatus{9757, "network protocol error", GoesWith::network, "the connection broke",
                "Check that the port is that of Service Broker, and no other program's."},
    KnownStatus{9758, "login protocol negotiation", GoesWith::network, "the connection is not authenticated",
                "Give both endpoints the same AUTHENTICATION and ENCRYPTION."},
    KnownStatus{9759, "error occurred while sending data", GoesWith::network, "the connection broke",
                look_at_the_way},
    KnownStatus{28034, "does not have connect permission on the endpoint", GoesWith::network,
                "the other server may not connect", let_the_server_in},
    KnownStatus{28035, "certificate used by the peer is invalid", GoesWith::network,
                "the certificate of the connection is not valid", renew_the_certificate_of_the_endpoint},
    KnownStatus{std::nullopt, "connection handshake failed", GoesWith::network, "no connection is made",
                "Compare AUTHENTICATION, ENCRYPTION and certificates of both endpoints."},
    KnownStatus{std::nullopt, "public key certificate associated with this sql server", GoesWith::network,
                "the certificate of the connection is not valid", renew_the_certificate_of_the_endpoint},
    KnownStatus{
        9783, "dns lookup failed", GoesWith::network, "the name of the host is not found",
        "Check that the server's name in the route's ADDRESS is right and that this server can resolve it."},

    KnownStatus{9787, "processing broker mirroring routes", GoesWith::mirrored,
                "a mirrored route cannot be used", look_at_the_mirror},
    KnownStatus{9794, "broker mirroring manager", GoesWith::mirrored, "mirrored routes are not ready yet",
                try_again},

    // The target.
    KnownStatus{9749, "target queue is busy", GoesWith::local, "the target queue is busy", try_again},
    KnownStatus{9617, "is currently disabled", GoesWith::local, "the target queue is disabled",
                switch_the_queue_on},
    KnownStatus{std::nullopt, "target queue is disabled", GoesWith::local, "the target queue is disabled",
                switch_the_queue_on},
    KnownStatus{28021, "delivered to the local service", GoesWith::local,
                "the local service does not take the message",
                "See the error log, the queue's STATUS, and whether the service has the dialog's contract."},
    KnownStatus{
        28005, "enqueueing a message in the target queue", GoesWith::any,
        "the target queue does not take the message",
        "The error's text has the reason. 15517: the database has no valid owner, ALTER AUTHORIZATION ON "
        "DATABASE::... TO sa."},
    KnownStatus{
        28012, "service broker in the target database is unavailable", GoesWith::any,
        "the broker of the target database does not run",
        "See sys.databases: is_broker_enabled, is_read_only, user_access_desc of the target's database."},
    KnownStatus{28056, "does not have control permission on the service", GoesWith::any,
                "a user lacks a permission on the service", "GRANT CONTROL ON SERVICE::... to this user."},

    // Dialog security.
    KnownStatus{9727, "no remote service binding", GoesWith::any,
                "the dialog cannot be secured: there is no remote service binding", secure_or_do_without},
    KnownStatus{9731, "no security certificate bound", GoesWith::any,
                "the dialog cannot be secured: a user has no certificate", secure_or_do_without},
    KnownStatus{9733, "no private key for the security certificate", GoesWith::any,
                "the certificate of a user has no private key", renew_the_certificate_of_the_user},
    KnownStatus{
        9737, "is password protected", GoesWith::any,
        "the private key of a user's certificate has a password of its own",
        "ALTER CERTIFICATE ... WITH PRIVATE KEY (DECRYPTION BY PASSWORD = '...'): the database's master key "
        "then protects it."},
    KnownStatus{9767, "disabled for use with begin dialog", GoesWith::any,
                "the certificate of a user is not for dialogs",
                "ALTER CERTIFICATE ... WITH ACTIVE FOR BEGIN_DIALOG = ON."},
    KnownStatus{28024, "is not yet valid. either wait", GoesWith::any,
                "the certificate of a user is not valid yet", renew_the_certificate_of_the_user},
    KnownStatus{28025, "has expired. create or install", GoesWith::any,
                "the certificate of a user has expired", renew_the_certificate_of_the_user},
    KnownStatus{std::nullopt, "dialog security is", GoesWith::any, "the dialog cannot be secured",
                secure_or_do_without},
    KnownStatus{std::nullopt, "security certificate", GoesWith::any, "the dialog cannot be secured",
                renew_the_certificate_of_the_user},
    KnownStatus{std::nullopt, "master key", GoesWith::any,
                "the dialog cannot be secured: a master key is missing", create_a_master_key},

    // The server as a whole.
    KnownStatus{9771, "manager is disabled in single-user mode", GoesWith::any, "the broker does not run",
                "Start the server without single-user mode."},
    KnownStatus{9780, "broker manager is initializing", GoesWith::any, "the broker is starting", try_again},
    KnownStatus{9781, "broker manager is shutting down", GoesWith::any, "the broker is shutting down",
                try_again},
    KnownStatus{28075, "the sender's database is in single user mode", GoesWith::any,
                "the sending database is in single-user mode", "ALTER DATABASE ... SET MULTI_USER."},
    KnownStatus{9790, "in single user mode", GoesWith::any, "msdb is in single-user mode",
                "ALTER DATABASE msdb SET MULTI_USER."},
    KnownStatus{9788, "routing information is not available", GoesWith::any, "msdb is not available",
                "Find out why msdb is not online: state_desc of sys.databases."},
    KnownStatus{9797, "routing information is currently being updated", GoesWith::any,
                "the routes are being changed", try_again},
    KnownStatus{9798, "could not be classified", GoesWith::any, "the message could not be classified",
                "The trace event Broker:Message Classify has the reason."},
    KnownStatus{9779, "received an end conversation message", GoesWith::any,
                "the other side has ended the conversation", end_it},
    KnownStatus{9784, "received an error message", GoesWith::any,
                "the other side has ended the conversation with an error", end_it},
};

}  // namespace

KnownStatus const* known_status(std::string_view transmission_status) {
    auto const lower = ascii::lower(transmission_status);
    auto const known =
        std::find_if(known_statuses.begin(), known_statuses.end(),
                     [&](KnownStatus const& one) { return lower.find(one.part) != std::string::npos; });
    return known == known_statuses.end() ? nullptr : &*known;
}

}  // namespace ssbroute::diagnosis

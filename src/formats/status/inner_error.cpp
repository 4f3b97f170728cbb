#include "formats/status/inner_error.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <string>

#include "model/ascii.hpp"

namespace ssbroute {
namespace {

constexpr std::string_view set_a_valid_owner =
    "Check the owners of the sending and target databases (owner_sid in sys.databases), and assign a valid "
    "login with ALTER AUTHORIZATION ON DATABASE. Avoid a sysadmin login if the database is TRUSTWORTHY.";
constexpr std::string_view replace_the_endpoint_certificate =
    "Check the dates of both endpoint certificates in master.sys.certificates. Create a certificate that is "
    "valid now, install its public key on the other servers, and then switch to it with ALTER ENDPOINT.";
constexpr std::string_view check_the_start_date =
    "Compare start_date in master.sys.certificates with the current UTC time on both servers. Wait until "
    "then, or use a certificate with an earlier START_DATE.";
constexpr std::string_view read_the_remote_log =
    "Look for a failed Service Broker login in the other server's error log. Check that the route uses the "
    "Service Broker port, and that both endpoints have compatible AUTHENTICATION and ENCRYPTION settings.";

// The first match wins.
constexpr std::array inner_errors = {
    // Inside 28005: enqueueing failed.
    InnerError{916, "under the current security context",
               "the sender's security context cannot access the target database",
               "Set up dialog security with certificates and a remote service binding. Setting TRUSTWORTHY "
               "ON in the sending database also works, but lets its administrators act with its owner's "
               "permissions across the server.",
               SecurityFault::credential},
    InnerError{
        15581, "please create a master key", "a database master key is missing or cannot be opened",
        "Run CREATE MASTER KEY in the sending or target database that has none. After a restore on another "
        "server, open the existing key and run ALTER MASTER KEY ADD ENCRYPTION BY SERVICE MASTER KEY.",
        SecurityFault::master_key},
    InnerError{15517, "cannot execute as the database principal",
               "a database principal cannot be impersonated, usually because the database has no valid owner",
               set_a_valid_owner, SecurityFault::credential},
    InnerError{15404, "could not obtain information about windows nt",
               "a Windows account, usually the database owner, cannot be looked up",
               "Check that the account exists and that the SQL Server service account can query its domain, "
               "or make a SQL login the database owner.",
               SecurityFault::credential},
    InnerError{33009, "owner sid recorded in the master database differs",
               "the owner recorded in the database differs from the owner recorded in master",
               set_a_valid_owner, SecurityFault::credential},
    InnerError{33019, "cannot create implicit user", "a special login such as sa has no user in the database",
               "Check that dbo in sys.database_principals has the SID of the database owner. If it does not, "
               "reassign the owner with ALTER AUTHORIZATION ON DATABASE.",
               SecurityFault::credential},

    // Inside 28012: the target broker is unavailable.
    InnerError{std::nullopt, "broker is administratively disabled",
               "Service Broker is disabled in the target database",
               "Enable it with ALTER DATABASE ... SET ENABLE_BROKER, unless the database is a copy of one "
               "that is still in use."},
    InnerError{std::nullopt, "the database is in read-only mode", "the target database is read-only",
               "Route the messages to the writable copy, or make the database writable."},
    InnerError{std::nullopt, "the database is in single-user mode",
               "the target database is in single-user mode",
               "When maintenance is complete, run ALTER DATABASE ... SET MULTI_USER on the target database."},
    InnerError{std::nullopt, "is a replica of a mirrored database",
               "the target database is a mirror, not the principal",
               "Name both partners in the route, with ADDRESS and MIRROR_ADDRESS."},

    // Inside a failed handshake or certificate lookup.
    InnerError{std::nullopt, "certificate expired", "an endpoint certificate has expired",
               replace_the_endpoint_certificate, SecurityFault::handshake},
    InnerError{std::nullopt, "the certificate has expired", "an endpoint certificate has expired",
               replace_the_endpoint_certificate, SecurityFault::handshake},
    InnerError{std::nullopt, "certificate not yet valid", "an endpoint certificate is not valid yet",
               check_the_start_date, SecurityFault::handshake},
    InnerError{std::nullopt, "the certificate is not yet valid", "an endpoint certificate is not valid yet",
               check_the_start_date, SecurityFault::handshake},
    InnerError{std::nullopt, "certificate not found", "an endpoint certificate is not installed",
               "Check that master on each server has its own endpoint certificate and the public key of the "
               "other server's.",
               SecurityFault::handshake},
    InnerError{std::nullopt, "while initializing the private key",
               "the private key of the endpoint certificate cannot be opened",
               "Check that master has a database master key that is encrypted by the service master key, and "
               "read the error log.",
               SecurityFault::credential},
    InnerError{std::nullopt, "there is no compatible",
               "the endpoints have no authentication or encryption setting in common",
               "Compare connection_auth_desc and encryption_algorithm_desc in sys.service_broker_endpoints "
               "on both servers.",
               SecurityFault::handshake},
    InnerError{std::nullopt, "an os call failed",
               "the operating system could not authenticate the connection",
               "With Windows authentication, check both service accounts, their SPNs, and access to a domain "
               "controller. With certificates, check the endpoint certificates.",
               SecurityFault::handshake},

    // Windows network errors.
    InnerError{10061, "actively refused", "nothing is listening at the route's host and port",
               "Check that the other server's Service Broker endpoint is STARTED and that the route uses its "
               "port (sys.tcp_endpoints)."},
    InnerError{10060, "did not properly respond after a period of time", "the connection timed out",
               "Check that the host in the route's address is running and that no firewall blocks the port."},
    InnerError{10065, "to an unreachable host", "the host is unreachable",
               "Check the host in the route's address and the network path to it."},
    InnerError{10013, "forbidden by its access permissions", "the operating system blocked the connection",
               "Check the outbound firewall rules on the sending server."},
    InnerError{10054, "forcibly closed by the remote host", "the other server closed the connection",
               read_the_remote_log},
    InnerError{std::nullopt, "network name is no longer available", "the connection was dropped",
               read_the_remote_log},
};

// SQL Server writes its own errors as "Error: 916, State: 3" and system errors as "'10061(text)'".
bool quotes_number(std::string_view status, int number) {
    return status.find(fmt::format(": {},", number)) != std::string_view::npos ||
           status.find(fmt::format("'{}(", number)) != std::string_view::npos;
}

}  // namespace

InnerError const* inner_error(std::string_view transmission_status) {
    auto const lower = ascii::lower(transmission_status);
    auto const found = std::find_if(inner_errors.begin(), inner_errors.end(), [&](InnerError const& error) {
        return lower.find(error.part) != std::string::npos ||
               (error.number && quotes_number(lower, *error.number));
    });
    return found == inner_errors.end() ? nullptr : &*found;
}

}  // namespace ssbroute

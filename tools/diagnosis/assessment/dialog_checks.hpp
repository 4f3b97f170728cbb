// Problems that stop a conversation even though its first message is routed correctly. A check reports only
// what the input shows. None of its fixes is executable, since the routing model cannot verify them.
#pragma once

#include <array>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/estate/fact_reader.hpp"
#include "diagnosis/walk/round_trip.hpp"

namespace ssbroute::diagnosis {

struct CheckedDialog {
    Estate const& estate;
    Conversation const& conversation;
    RoundTrip const& trip;
    /// A fact in doubt has no value. Reading it here withholds "arrives".
    FactReader& facts;
};

using DialogCheck = std::vector<Diagnostic> (*)(CheckedDialog const&);

/// The sending service, contracts, queues, keys, bindings, owners and the ports of replicas.
std::vector<Diagnostic> check_settings(CheckedDialog const& dialog);
/// Whether the broker runs in each database on the path.
std::vector<Diagnostic> check_availability(CheckedDialog const& dialog);
/// Whether the messages after the first acknowledgement are blocked.
std::vector<Diagnostic> check_later_messages(CheckedDialog const& dialog);

inline constexpr std::array all_checks = {check_settings, check_later_messages, check_availability};
/// The planner follows the later messages itself.
inline constexpr std::array first_message_checks = {check_settings, check_availability};
/// `trace-route` and `simulate` show routing only.
inline constexpr std::array routing_checks = {check_availability};

/// Lowers the severity of the problems if the path, or the message itself, is in doubt.
std::vector<Diagnostic> run_checks(CheckedDialog const& dialog, std::span<DialogCheck const> checks);

inline constexpr auto affects_later_messages =
    "This affects a dialog's later messages, which carry the target's broker identifier.";

std::set<Site> receiving_databases(RoundTrip const& trip);

/// A warning if the service's queue is known to be disabled.
std::optional<Diagnostic> disabled_queue(Estate const& estate, Site const& site, ServiceName const& service,
                                         FactReader& facts);

Diagnostic replica_on_other_port(Server const& replica, Server const& primary);

/// A warning if the database is master and has services or routes, unless the input gives its broker's state.
std::optional<Diagnostic> use_of_master(Server const& server, Database const& database);

}  // namespace ssbroute::diagnosis

// Problems that stop a conversation even though its first message is routed correctly.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/walk/round_trip.hpp"

namespace ssbroute::diagnosis {

/// Reports only what the input shows. None of the fixes is executable, since the routing model cannot verify
/// them.
std::vector<Diagnostic> check_dialog(Estate const& estate, Conversation const& conversation,
                                     RoundTrip const& trip);

/// Why the path of the dialog's later messages cannot be followed. Empty if the trip is blocked.
std::vector<Diagnostic> later_message_gaps(Estate const& estate, Conversation const& conversation,
                                           RoundTrip const& trip);

/// A warning if the service's queue is known to be disabled.
std::optional<Diagnostic> disabled_queue(Server const& server, std::string const& database,
                                         ServiceName const& service);

/// A warning if the database is master and has services or routes, unless the input gives its broker's state.
std::optional<Diagnostic> use_of_master(Server const& server, Database const& database);

}  // namespace ssbroute::diagnosis

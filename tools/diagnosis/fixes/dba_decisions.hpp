// The fixes that are always the DBA's decision, and the evidence for deciding.
#pragma once

#include <optional>

#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/walk/trip_hop.hpp"

namespace ssbroute::diagnosis {

/// Objects if the fix changes or outranks a route's address or identifier, or enables a broker.
std::optional<Objection> check_dba_decision(TripHop const& at, Diagnostic const& cause);

/// The objection to a fix that helps only after this change.
Objection depends_on_decision(sql::Change const& change, UtcTime now);

/// Lists the databases that may be the ends of the conversation, with the evidence for each. The fix would
/// connect the sender with `target`, and asks whether that is right unless it has a question already.
void add_candidates(sql::Fix& fix, Estate const& given, Conversation const& conversation, Site const& target,
                    Leg leg);

}  // namespace ssbroute::diagnosis

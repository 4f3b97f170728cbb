// Which doubted facts a path depends on. Such a path is neither blocked nor known to arrive.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "diagnosis/walk/path.hpp"

namespace ssbroute::diagnosis {

/// Sets the doubt of every hop that depends on a doubted fact, or follows a hop that does. A blocked hop
/// among them becomes undecided.
void apply_doubts(Estate const& estate, Walk& walk);
/// Extends that to the sender's database, and from each delivery to its return leg. If the message may never
/// be sent, its blocked hops become undecided.
void apply_doubts(Estate const& estate, Conversation const& conversation, RoundTrip& trip);

/// The trip if none of the doubted statements has any effect: its hops are blocked again.
RoundTrip disregarding_doubts(RoundTrip trip);

/// The first doubt that decides where the message or its reply goes.
std::optional<Doubt> doubt_on_path(RoundTrip const& trip);
/// The doubts about settings that can block a correctly routed message, such as a queue's status.
std::vector<Doubt> doubts_on_dialog(Estate const& estate, Conversation const& conversation,
                                    RoundTrip const& trip);

/// The first doubted or unreadable fact that the trip depends on.
std::optional<Doubt> doubt_on(Estate const& estate, Conversation const& conversation, RoundTrip const& trip);
/// The same for the database and the routes that a finding is about. An unnamed database counts too.
std::optional<Doubt> doubt_on(Estate const& estate, Diagnostic const& finding);

/// The doubt about the very route, service or setting that a finding of lint's table checks is about. A doubt
/// about all routes does not count, so that unknown dynamic SQL does not hide a faulty definition.
std::optional<Doubt> doubt_on_subject(Estate const& estate, Diagnostic const& finding);

/// `setup.sql:12 (IF EXISTS (SELECT * FROM dbo.Flags))`, or `a missing USE: ...`
std::string describe(Doubt const& doubt);
Gap gap_of(Estate const& estate, Doubt const& doubt);
/// How to check the input without the statement at this place, in case it is cleanup code.
std::string cleanup_advice(Estate const& estate, Place const& place);
Assumed assumed_about(Server const& server, std::string const& database, Doubt const& doubt);

}  // namespace ssbroute::diagnosis

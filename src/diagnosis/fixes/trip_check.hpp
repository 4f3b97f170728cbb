// Weighs the evidence for and against the links that one round trip has after the fixes.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/walk/round_trip.hpp"

namespace ssbroute::diagnosis {

/// For each service, the databases that may have it although the input does not show it. Those under
/// `any_name` may have any service.
using UnlistedServices = std::map<std::string, std::vector<Site>>;

/// Objects unless the given estate shows that each destination is unambiguous and belongs to the sender.
std::optional<Objection> confirm_trip(Estate const& given, UnlistedServices const& unlisted,
                                      Conversation const& conversation, RoundTrip const& trip);

/// Objects only if the given estate has evidence against the trip.
std::optional<Objection> contradict_trip(Estate const& given, UnlistedServices const& unlisted,
                                         Conversation const& conversation, RoundTrip const& trip);

}  // namespace ssbroute::diagnosis

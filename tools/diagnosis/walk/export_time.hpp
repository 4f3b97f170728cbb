// A queue describes the time of its export. Routes may have expired since then.
#pragma once

#include <optional>

#include "diagnosis/walk/path.hpp"

namespace ssbroute::diagnosis {

/// When a waiting message was exported, by its server's clock. Empty if that is unknown.
std::optional<UtcTime> export_time(Estate const& estate, Conversation const& conversation);

/// The estate at the time when a waiting message was exported. Empty if no route has expired since.
std::optional<Estate> estate_at_export(Estate const& estate, Conversation const& conversation);

/// The round trip of a waiting message, by the routes that were live when it was exported.
RoundTrip trip_at_export(Estate const& estate, Conversation const& conversation);

/// Whether the routes block a waiting message now, but did not when it was exported.
bool is_blocked_only_since_export(Estate const& estate, Conversation const& conversation);

}  // namespace ssbroute::diagnosis

// A catch-all network route takes the messages that a mistake would otherwise have stopped at that server.
#pragma once

#include <optional>
#include <vector>

#include "diagnosis/walk/path.hpp"

namespace ssbroute::diagnosis {

/// The estate without its live catch-all network routes. Empty if it has none.
std::optional<Estate> without_network_catch_alls(Estate const& estate);

/// For each hop of the trip that takes such a route, a warning with the cause that would block the message
/// there in `without`. The warnings have no fixes.
std::vector<Diagnostic> hidden_mistakes(Estate const& without, Conversation const& conversation,
                                        RoundTrip const& trip, Limits const& limits);

}  // namespace ssbroute::diagnosis

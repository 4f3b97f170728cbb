// Follows one message from server to server, over every permitted outcome.
#pragma once

#include "diagnosis/walk/path.hpp"

namespace ssbroute::diagnosis {

/// Fills in the hops of a walk that starts on a server.
Walk walk_from(Estate const& estate, ServerId start, Walk walk, Limits const& limits = {});

/// The first outcome at the hop's server in another estate, if the message gets there as before. Doubts are
/// not applied.
Hop decided_again(Estate const& estate, Walk walk, Hop const& hop, Limits const& limits);

}  // namespace ssbroute::diagnosis

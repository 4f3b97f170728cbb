// A database that seems to have moved to another given server. `where` and `lint` both offer to follow it.
#pragma once

#include <span>
#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/estate/estate.hpp"
#include "oracle/limits.hpp"

namespace ssbroute::diagnosis {

/// For each conversation: the diagnostic that offers a route to the new server, then a warning for each
/// problem that would still block the messages. Empty if the input suggests no move.
std::vector<std::vector<Diagnostic>> diagnose_moves(Estate const& estate,
                                                    std::span<Conversation const> conversations,
                                                    Limits const& limits = {});

}  // namespace ssbroute::diagnosis

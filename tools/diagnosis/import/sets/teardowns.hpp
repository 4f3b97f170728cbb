// The effect of one script's skipped teardown on the messages of other scripts.
#pragma once

#include <cstddef>
#include <map>
#include <vector>

#include "diagnosis/import/catalog/servers.hpp"
#include "diagnosis/import/import.hpp"
#include "diagnosis/import/tsql/interpreter.hpp"

namespace ssbroute::formats {

/// The senders of each message from a script, by the message's index.
using MessageSenders = std::map<std::size_t, std::vector<SendingStatement>>;

/// Puts the skipped changes in doubt that a message may depend on, and records the others in the facts. A
/// torn-down sender whose database was recreated keeps no definite fault. Call this once all files are read.
void doubt_teardowns(Servers& servers, std::vector<ImportedMessage> const& messages, MessageSenders& senders);

}  // namespace ssbroute::formats

// The messages of an import that are asked about.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "import/import.hpp"
#include "model/error.hpp"
#include "model/scenario.hpp"

namespace ssbroute::api {

struct AskedMessage {
    /// The place of its server in the import.
    std::size_t server = 0;
    Scenario scenario;
    /// What sys.transmission_queue says of it, where it was read from there.
    std::optional<std::string> transmission_status = std::nullopt;
};

/// Messages with the same key have the same answer.
std::string key_of(AskedMessage const& asked);

/// The message in each server that it can be in. Without a sending database it comes from outside, and then
/// from each database whose routes or services have its service's name, if only in another spelling.
Expected<std::vector<AskedMessage>> messages_like(formats::Import const& import, Message const& message,
                                                  UtcTime now);

/// The messages that were read: what scripts send, and what waits in queues.
Expected<std::vector<AskedMessage>> messages_read(formats::Import const& import, UtcTime now);

}  // namespace ssbroute::api

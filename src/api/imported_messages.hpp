// The messages of scripts and queues, as what is sent over a network.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "delivery/simulation/event.hpp"
#include "import/import.hpp"
#include "model/instance.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::api {

/// The service that messages come from where nothing says so: the only one that the database has beside the
/// built-in ones.
std::optional<ServiceName> only_service(Database const& database);

struct ImportedConversations {
    /// One for each message, which is sent at once.
    std::vector<delivery::Conversation> conversations;
    std::vector<delivery::Event> events;
    /// What the files do not say, and what cannot be sent: a sentence each.
    std::vector<std::string> remarks;
};

/// For a timeline whose instances are those of the import, in its order.
ImportedConversations conversations_of(formats::Import const& import, UtcTime at);

}  // namespace ssbroute::api

#include "diagnosis/import/sets/teardowns.hpp"

#include "diagnosis/import/tsql/teardown.hpp"

namespace ssbroute::formats {

void doubt_teardowns(Servers& servers, std::vector<ImportedMessage> const& messages,
                     MessageSenders const& senders) {
    for (auto& server : servers.all()) {
        for (auto next = senders.begin(); next != senders.end() && !server.skipped_changes().empty();
             ++next) {
            auto const& one = messages[next->first];
            for (auto const& sender : next->second)
                if (!sender.definition || !sender.definition->removed_at)
                    doubt_skipped_changes(server, one.message, one.from_service_name, sender);
        }
        record_skipped_changes(server);
    }
}

}  // namespace ssbroute::formats

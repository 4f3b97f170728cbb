#include "api/imported_messages.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <map>
#include <utility>

#include "model/built_in_services.hpp"

namespace ssbroute::api {
namespace {

// `Stock from Shop`; where there are several servers `Stock from shop/Shop`.
std::string name_of(formats::Import const& import, formats::ImportedMessage const& one) {
    auto const& database = one.message.origin_database.value_or("outside");
    return fmt::format("{} from {}", one.message.to_service_name.text(),
                       import.instances.size() > 1 ? one.instance + "/" + database : database);
}

}  // namespace

std::optional<ServiceName> only_service(Database const& database) {
    std::optional<ServiceName> found;
    for (auto const& service : database.services) {
        if (is_built_in(service)) continue;
        if (found) return std::nullopt;
        found = service;
    }
    return found;
}

ImportedConversations conversations_of(formats::Import const& import, UtcTime at) {
    ImportedConversations result;
    std::map<std::string, std::size_t> named;
    for (auto const& one : import.messages) {
        auto id = name_of(import, one);
        if (auto const count = ++named[id]; count > 1) id += fmt::format(" ({})", count);
        auto const& message = one.message;
        if (!message.origin_database || message.sent_by == SentBy::target) {
            result.remarks.push_back(id + ": left out, because the input does not begin its conversation");
            continue;
        }
        auto const instance =
            std::find_if(import.instances.begin(), import.instances.end(),
                         [&](formats::ImportedInstance const& other) { return other.name == one.instance; });
        auto from = one.from_service_name;
        if (!from) from = only_service(*instance->instance.database(*message.origin_database));
        if (!from)
            result.remarks.push_back(id +
                                     ": the service that sends it is not known, so replies do not arrive");
        result.events.push_back({at, delivery::SendMessage{id, result.conversations.size()}});
        result.conversations.push_back(
            {std::move(id),
             {static_cast<std::size_t>(instance - import.instances.begin()), *message.origin_database},
             from.value_or(ServiceName("unknown")),
             message.to_service_name,
             message.to_broker_instance});
    }
    return result;
}

}  // namespace ssbroute::api

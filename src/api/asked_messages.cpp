#include "api/asked_messages.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <utility>

#include "diagnosis/checks/similar_names.hpp"
#include "model/ascii.hpp"

namespace ssbroute::api {
namespace {

// Of the databases that are there, in a message.
constexpr std::size_t most_names = 8;

// The database as it is written; one that differs only in case does as well, as under most collations.
std::optional<std::string> database_named(Instance const& instance, std::string const& name) {
    if (instance.database(name) != nullptr) return name;
    auto const databases = instance.databases();
    auto const found = std::find_if(databases.begin(), databases.end(), [&](Database const& database) {
        return ascii::equal_without_case(database.name, name);
    });
    return found == databases.end() ? std::nullopt : std::optional(found->name);
}

Error unknown_database(std::string const& name, formats::Import const& import) {
    std::vector<std::string> known;
    for (auto const& one : import.instances)
        for (auto const& database : one.instance.databases())
            if (known.size() < most_names) known.push_back(database.name);
    return {"--from " + name,
            fmt::format("expected a database of the input, such as {}", fmt::join(known, ", "))};
}

bool names(Database const& database, ServiceName const& service) {
    auto const is_meant = [wanted = diagnosis::folded(service.text())](ServiceName const& one) {
        return diagnosis::folded(one.text()) == wanted;
    };
    auto const routes = database.routes.as_given();
    return std::any_of(database.services.begin(), database.services.end(), is_meant) ||
           std::any_of(routes.begin(), routes.end(), [&](Route const* route) {
               return route->remote_service_name && is_meant(*route->remote_service_name);
           });
}

// Nothing: from outside. The routes of msdb are for what arrives from there.
std::vector<std::optional<std::string>> senders(Instance const& instance, Message const& message) {
    if (message.origin_database) {
        auto database = database_named(instance, *message.origin_database);
        if (!database) return {};
        return {std::move(database)};
    }
    std::vector<std::optional<std::string>> result = {std::nullopt};
    for (auto const& database : instance.databases())
        if (&database != &instance.msdb() && names(database, message.to_service_name))
            result.emplace_back(database.name);
    return result;
}

}  // namespace

std::string key_of(AskedMessage const& asked) {
    auto const& message = asked.scenario.message();
    auto const begun_at = message.conversation_begun_at;
    return fmt::format("{}\n{}\n{}\n{}\n{}\n{}\n{}", asked.server, message.origin_database.value_or("\n"),
                       message.to_service_name.text(),
                       message.to_broker_instance ? message.to_broker_instance->text() : "",
                       message.sent_by == SentBy::target, begun_at ? begun_at->text() : "",
                       asked.transmission_status.value_or(""));
}

Expected<std::vector<AskedMessage>> messages_like(formats::Import const& import, Message const& message,
                                                  UtcTime now) {
    std::vector<AskedMessage> asked;
    for (std::size_t server = 0; server < import.instances.size(); ++server) {
        auto const& instance = import.instances[server].instance;
        for (auto& sender : senders(instance, message)) {
            auto here = message;
            here.origin_database = std::move(sender);
            auto scenario = Scenario::create(instance, std::move(here), now);
            if (!scenario) return tl::unexpected(std::move(scenario.error()));
            asked.push_back({server, std::move(*scenario)});
        }
    }
    if (asked.empty()) return tl::unexpected(unknown_database(message.origin_database.value_or(""), import));
    return asked;
}

Expected<std::vector<AskedMessage>> messages_read(formats::Import const& import, UtcTime now) {
    std::vector<AskedMessage> asked;
    asked.reserve(import.messages.size());
    for (auto const& one : import.messages) {
        auto const server =
            std::find_if(import.instances.begin(), import.instances.end(),
                         [&](formats::ImportedInstance const& other) { return other.name == one.instance; });
        auto scenario = Scenario::create(server->instance, one.message, now);
        if (!scenario) return tl::unexpected(std::move(scenario.error()));
        asked.push_back({static_cast<std::size_t>(server - import.instances.begin()), std::move(*scenario),
                         one.transmission_status});
    }
    return asked;
}

}  // namespace ssbroute::api

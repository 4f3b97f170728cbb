#include "diagnosis/question.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <functional>
#include <set>
#include <utility>

#include "diagnosis/estate/sending_service.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/server_identity.hpp"
#include "model/ascii.hpp"

namespace ssbroute::diagnosis {
namespace {

Error unknown_database(Estate const& estate, std::string const& name) {
    constexpr std::size_t most_examples = 8;
    std::vector<std::string> known;
    for (ServerId id = 0; id < estate.size(); ++id)
        for (auto const& database : estate.routing(id).databases())
            if (known.size() < most_examples)
                known.push_back(estate.size() > 1 ? estate.server(id).name + "/" + database.name
                                                  : database.name);
    return {"--from " + name,
            fmt::format("the input has no such database; it includes {}", fmt::join(known, ", "))};
}

bool mentions(Database const& database, std::vector<std::string_view> const& services) {
    return any_of(services, [&](std::string_view name) {
        return !database.routes.named(name).empty() || has_service(database, ServiceName(std::string(name)));
    });
}

// The servers that an origin of the form SERVER/DATABASE names.
std::vector<ServerId> servers_named_in(Estate const& estate, std::string_view origin) {
    auto const slash = origin.find('/');
    if (slash == std::string_view::npos) return {};
    std::vector<std::string_view> names;
    for (ServerId id = 0; id < estate.size(); ++id) names.emplace_back(estate.server(id).name);
    return ServerNames::find_in(names, origin.substr(0, slash));
}

// An empty origin means "from outside". Database names are case-insensitive under most collations.
std::vector<std::optional<std::string>> origins_on(Estate const& estate, ServerId server, bool is_named,
                                                   Message const& message,
                                                   std::vector<std::string_view> const& spellings) {
    auto const& instance = estate.routing(server);
    if (auto const& origin = message.origin_database) {
        if (instance.database(*origin) != nullptr) return {origin};
        auto const name = is_named ? origin->substr(origin->find('/') + 1) : *origin;
        if (instance.database(name) != nullptr) return {name};
        for (auto const& database : instance.databases())
            if (ascii::equal_without_case(database.name, name)) return {database.name};
        return {};
    }
    std::vector<std::optional<std::string>> origins = {std::nullopt};
    Conversation candidate{server, message};
    for (auto const& database : instance.databases()) {
        candidate.message.origin_database = database.name;
        if ((&database != &instance.msdb() && mentions(database, spellings)) ||
            !conversations_like(estate, candidate).empty())
            origins.emplace_back(database.name);
    }
    return origins;
}

// The service that the known conversations of this kind come from, if they agree.
std::optional<ServiceName> usual_sender(Estate const& estate, Conversation const& asked) {
    std::set<ServiceName> senders;
    for (auto const index : conversations_like(estate, asked)) {
        auto const& known = estate.index().conversations[index];
        if (known.from_service && !lacks_sender(estate, known)) senders.insert(*known.from_service);
    }
    return senders.size() == 1 ? std::optional(*senders.begin()) : std::nullopt;
}

void keep_known_senders(Estate const& estate, std::vector<Conversation>& asked) {
    auto const is_known = [&](Conversation const& one) { return !conversations_like(estate, one).empty(); };
    auto const is_database = [](Conversation const& one) { return one.message.origin_database.has_value(); };
    if (any_of(asked, is_known))
        std::erase_if(asked, std::not_fn(is_known));
    else if (any_of(asked, is_database))
        std::erase_if(asked, std::not_fn(is_database));
}

}  // namespace

Expected<std::vector<Conversation>> conversations_asked(Estate const& estate, Question const& question) {
    auto const& message = *question.message;
    auto spellings = estate.service_names().look_alikes(message.to_service_name.text());
    spellings.emplace_back(message.to_service_name.text());
    auto const named = servers_named_in(estate, message.origin_database.value_or(""));
    std::vector<Conversation> asked;
    for (ServerId id = 0; id < estate.size(); ++id)
        for (auto& origin : origins_on(estate, id, is_one_of(id, named), message, spellings)) {
            Conversation one{id, message, question.from_service};
            one.message.origin_database = std::move(origin);
            if (!one.from_service) one.from_service = usual_sender(estate, one);
            asked.push_back(std::move(one));
        }
    if (asked.empty()) return tl::unexpected(unknown_database(estate, message.origin_database.value_or("")));
    if (auto const& service = question.from_service) {
        std::erase_if(asked, [&](Conversation const& one) {
            auto const& origin = one.message.origin_database;
            return !origin || !has_service(estate.database({one.server, *origin}), *service);
        });
        if (asked.empty())
            return tl::unexpected(Error{"--from-service " + service->text(),
                                        "the sending database has no such service in the input"});
    }
    if (question.prefers_known_senders && !message.origin_database) keep_known_senders(estate, asked);
    return asked;
}

}  // namespace ssbroute::diagnosis

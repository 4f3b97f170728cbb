#include "diagnosis/estate/sending_service.hpp"

#include <string>

#include "diagnosis/lookup.hpp"

namespace ssbroute::diagnosis {
namespace {

std::optional<Site> site_of_assumed_sender(Estate const& estate, Conversation const& conversation) {
    auto const& origin = conversation.message.origin_database;
    if (!origin || !conversation.from_service) return std::nullopt;
    Site site{conversation.server, *origin};
    if (!estate.index().assumed_services.contains({site, *conversation.from_service})) return std::nullopt;
    return site;
}

}  // namespace

std::optional<Doubt> sender_assumption(Estate const& estate, Conversation const& conversation) {
    auto const site = site_of_assumed_sender(estate, conversation);
    if (!site) return std::nullopt;
    return doubt_about(DoubtReason::sender_assumed, {conversation.from_service->text()})
        .in(estate.server(site->server).name, site->database);
}

bool lacks_sender(Estate const& estate, Conversation const& conversation) {
    auto const& origin = conversation.message.origin_database;
    return conversation.dialog.source == MessageSource::dialog && origin && conversation.from_service &&
           estate.server(conversation.server).lacks_service(*origin, *conversation.from_service);
}

std::optional<std::string_view> likely_sender(Estate const& estate, Conversation const& conversation) {
    if (!site_of_assumed_sender(estate, conversation) && !lacks_sender(estate, conversation))
        return std::nullopt;
    Site const site{conversation.server, *conversation.message.origin_database};
    auto names = estate.service_names().look_alikes(conversation.from_service->text());
    auto const& misspellings = estate.misspellings(*conversation.from_service);
    names.insert(names.end(), misspellings.begin(), misspellings.end());
    for (auto const name : names)
        if (is_one_of(site, estate.sites_with(ServiceName(std::string(name))))) return name;
    return std::nullopt;
}

std::vector<Site> other_sites_of_sender(Estate const& estate, Conversation const& conversation) {
    auto const& origin = conversation.message.origin_database;
    if (!origin || !conversation.from_service || conversation.dialog.source != MessageSource::dialog)
        return {};
    std::vector<Site> others;
    for (auto const& site : estate.sites_with(*conversation.from_service)) {
        if (site.server != conversation.server) continue;
        if (site.database == *origin) return {};
        others.push_back(site);
    }
    return others;
}

}  // namespace ssbroute::diagnosis

#include "diagnosis/trace/network_part.hpp"

#include <utility>
#include <vector>

namespace ssbroute::delivery {
namespace {

// Includes every route that could match a message for one of the two services, and usually a few more.
std::vector<Address> possible_addresses(Instance const& instance, Conversation const& conversation) {
    std::vector<Address> addresses;
    auto const add = [&](RoutesOfOneName const& routes) {
        for (auto const& route : routes.all()) {
            if (route.address.is_network()) addresses.push_back(route.address);
            if (route.mirror_address) addresses.push_back(*route.mirror_address);
        }
    };
    for (auto const* service : {&conversation.to_service_name, &conversation.from_service_name}) {
        if (auto const transport = Address::that_begins(service->text())) addresses.push_back(*transport);
        for (auto const& database : instance.databases()) add(database.routes.named(service->text()));
    }
    for (auto const& database : instance.databases()) {
        add(database.routes.unnamed());
        add(database.routes.named("SQL/ServiceBroker/BrokerConfiguration"));
    }
    return addresses;
}

}  // namespace

std::optional<NetworkPart> reachable_part(Timeline const& whole, Conversation conversation) {
    std::map<InstanceNumber, std::map<Address, InstanceNumber>> links;
    for (std::vector pending = {conversation.initiator.instance}; !pending.empty();) {
        auto const from = pending.back();
        pending.pop_back();
        auto const [own, is_new] = links.try_emplace(from);
        if (!is_new) continue;
        if (!whole.instances()[from].mirrored_databases.empty()) return std::nullopt;
        for (auto const& address : possible_addresses(whole.instances()[from].instance, conversation))
            if (auto const to = whole.after(0).resolve(from, address)) {
                own->second.emplace(address, *to);
                pending.push_back(*to);
            }
    }
    std::map<InstanceNumber, InstanceNumber> numbers;
    for (auto const& one : links) numbers.emplace(one.first, numbers.size());
    TimelineParts parts{whole.start(), whole.parameters()};
    for (auto& [number, own] : links) {
        auto const& setup = whole.instances()[number];
        for (auto& link : own) link.second = numbers.at(link.second);
        parts.instances.push_back({setup.name,
                                   setup.instance,
                                   setup.role,
                                   {},
                                   setup.links ? std::optional(std::move(own)) : std::nullopt});
    }
    conversation.initiator.instance = numbers.at(conversation.initiator.instance);
    parts.conversations.push_back(std::move(conversation));
    auto timeline = Timeline::create(std::move(parts));
    if (!timeline) return std::nullopt;
    return NetworkPart{std::move(*timeline), std::move(numbers)};
}

}  // namespace ssbroute::delivery

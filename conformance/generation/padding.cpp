#include "conformance/generation/padding.hpp"

#include <fmt/format.h>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

namespace ssbroute::generation {
namespace {

Address filler_address(std::string const& name, std::size_t /*number*/) {
    return Address(fmt::format("TCP://{}:4022", name));
}

ServiceName filler_service(std::string const& name, std::size_t /*number*/) { return ServiceName(name); }

Route filler_route(std::string const& name, std::size_t number) {
    return {.name = name,
            .remote_service_name = ServiceName(name),
            .broker_instance = number % 8 == 0 ? std::optional(numbered_guid(number)) : std::nullopt,
            .address = number % 3 == 0 ? Address("LOCAL") : filler_address(name, number)};
}

DatabaseParts filler_database(std::string const& name, std::size_t number) {
    return {name, numbered_guid(number), Broker::enabled, {ServiceName(name)}};
}

template <typename Entry>
void surround(std::vector<Entry>& entries, Padding const& padding,
              Entry (*make)(std::string const&, std::size_t)) {
    std::vector<Entry> padded;
    for (std::size_t i = 1; i <= padding.before; ++i)
        padded.push_back(make(fmt::format("Account{:04}", i), i));
    padded.insert(padded.end(), std::make_move_iterator(entries.begin()),
                  std::make_move_iterator(entries.end()));
    for (std::size_t i = 1; i <= padding.after; ++i)
        padded.push_back(make(fmt::format("zone{:04}", i), padding.before + i));
    entries = std::move(padded);
}

}  // namespace

void Padding::apply(ScenarioParts& parts) const {
    switch (list) {
        case ScenarioList::routes: surround(parts.searched().routes, *this, filler_route); break;
        case ScenarioList::databases: surround(parts.databases, *this, filler_database); break;
        case ScenarioList::services:
            for (auto& database : parts.databases) surround(database.services, *this, filler_service);
            break;
        case ScenarioList::pending_requests:
            surround(parts.pending_route_requests, *this, filler_service);
            break;
        case ScenarioList::own_addresses: surround(parts.addresses, *this, filler_address); break;
    }
}

Padding draw_padding(Dice& dice, ScenarioList list) {
    constexpr std::size_t sizes_up_to_256 = 10;
    auto const size = round_sizes.at(dice.below(sizes_up_to_256));
    if (dice.percent(20)) return {list, 0, size};
    auto const before = size - dice.below(3);
    return {list, before, dice.below(3)};
}

BrokerIdentifier numbered_guid(std::size_t number) {
    return BrokerIdentifier(fmt::format("{0:08x}-7e57-4000-8000-{0:012x}", number));
}

}  // namespace ssbroute::generation

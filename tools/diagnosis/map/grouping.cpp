#include "diagnosis/map/grouping.hpp"

#include <cstddef>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <optional>
#include <string>
#include <utility>

namespace ssbroute::picture {
namespace {

void absorb(MapServer& group, MapServer& other) {
    group.names.merge(other.names);
    group.databases.merge(other.databases);
}

void absorb(MapHop& group, MapHop& other) {
    group.tables.merge(other.tables);
    group.routes.merge(other.routes);
    group.receivers.merge(other.receivers);
}

// Requires that the trips have the same shape.
void absorb(MapTrip& group, MapTrip& other) {
    group.messages += other.messages;
    group.services.merge(other.services);
    group.origins.merge(other.origins);
    for (std::size_t i = 0; i < group.servers.size(); ++i) absorb(group.servers[i], other.servers[i]);
    for (std::size_t i = 0; i < group.hops.size(); ++i) absorb(group.hops[i], other.hops[i]);
    for (std::size_t i = 0; i < group.causes.size(); ++i)
        group.causes[i].messages.merge(other.causes[i].messages);
}

// Merges items that have the same key, keeping the order of first appearance.
template <typename Item>
class MergedItems {
public:
    // Returns the position of the item's group.
    std::size_t add(std::string key, Item& item) {
        auto const [entry, is_new] = positions_.try_emplace(std::move(key), items_.size());
        if (is_new)
            items_.push_back(std::move(item));
        else
            absorb(items_[entry->second], item);
        return entry->second;
    }

    std::vector<Item> take() { return std::move(items_); }

private:
    std::map<std::string, std::size_t> positions_;
    std::vector<Item> items_;
};

template <typename Item, typename Key>
std::vector<Item> merged_by(std::vector<Item> items, Key key) {
    MergedItems<Item> merged;
    for (auto& item : items) merged.add(key(item), item);
    return merged.take();
}

std::string index_key(std::optional<std::size_t> index) { return index ? std::to_string(*index) : "-"; }

std::string result_key(MapHop const& hop) {
    return fmt::format("({} {} {})", id(hop.leg), static_cast<int>(hop.result), index_key(hop.cause));
}

std::string hop_key(MapHop const& hop) {
    return fmt::format("{}>{}{}", hop.from, index_key(hop.to), result_key(hop));
}

std::string shape_key(MapTrip const& trip) {
    auto key = fmt::format("{};", static_cast<int>(trip.verdict));
    for (auto const& server : trip.servers)
        key += fmt::format("server {};", static_cast<int>(server.presence));
    for (auto const& hop : trip.hops) key += hop_key(hop);
    for (auto const& cause : trip.causes) key += fmt::format("{};", id(cause.kind));
    return key;
}

std::string named_shape_key(MapTrip const& trip) {
    auto key = fmt::format("{}{}{}", shape_key(trip), trip.services, trip.origins);
    for (auto const& server : trip.servers) key += fmt::format("{}", server.names);
    return key;
}

void merge_similar_servers(MapTrip& trip) {
    std::vector<Labels> results(trip.servers.size());
    std::vector<MapHop const*> first_arrival(trip.servers.size());
    for (auto const& hop : trip.hops) {
        results[hop.from].insert(result_key(hop));
        if (hop.to && *hop.to > hop.from && first_arrival[*hop.to] == nullptr) first_arrival[*hop.to] = &hop;
    }
    MergedItems<MapServer> merged;
    std::vector<std::size_t> positions;
    for (std::size_t i = 0; i < trip.servers.size(); ++i) {
        auto key = fmt::format("{}{}", static_cast<int>(trip.servers[i].presence), results[i]);
        if (auto const* hop = first_arrival[i])
            key += fmt::format("{}{}", positions[hop->from], result_key(*hop));
        positions.push_back(merged.add(std::move(key), trip.servers[i]));
    }
    trip.servers = merged.take();
    for (auto& hop : trip.hops) {
        hop.from = positions[hop.from];
        if (hop.to) hop.to = positions[*hop.to];
        if (hop.to == hop.from) hop.to.reset();
    }
}

}  // namespace

MapTrip group_servers(MapTrip trip) {
    if (trip.servers.size() > most_ungrouped) merge_similar_servers(trip);
    trip.hops = merged_by(std::move(trip.hops), hop_key);
    return trip;
}

std::vector<MapTrip> group_trips(std::vector<MapTrip> trips) {
    trips = merged_by(std::move(trips), named_shape_key);
    if (trips.size() <= most_ungrouped) return trips;
    return merged_by(std::move(trips), shape_key);
}

}  // namespace ssbroute::picture

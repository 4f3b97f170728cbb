#include "diagnosis/map/estate_map.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <utility>

#include "diagnosis/map/grouping.hpp"
#include "diagnosis/model/host_and_port.hpp"

namespace ssbroute::picture {
namespace {

using diagnosis::HopResult;
using diagnosis::Verdict;

Labels label_if_any(std::string const& text) { return text.empty() ? Labels{} : Labels{text}; }

// A single export is named "(local)", but it may contain the server's real name.
std::string shown_name(diagnosis::Server const& server) {
    auto const real_name = server.name == "(local)" ? server.connection_name() : "";
    return real_name.empty() ? server.name : real_name;
}

MapServer map_server(diagnosis::Server const& server, Presence presence) {
    static Labels const system_databases = {"master", "model", "msdb", "tempdb"};
    MapServer result{presence, {shown_name(server)}};
    for (auto const& database : server.instance.databases())
        if (!system_databases.contains(database.name)) result.databases.insert(database.name);
    return result;
}

MapServer missing_server(std::string const& address) {
    auto const host = diagnosis::host_and_port(address).host;
    return {Presence::not_given, {host.empty() ? address : host}};
}

using ServersByName = std::map<std::string, diagnosis::Server const*>;

class TripBuilder {
public:
    TripBuilder(diagnosis::Diagnosis const& found, ServersByName const& servers, std::size_t answer)
        : estate_(found.estate), servers_(servers), answer_(found.answers[answer]) {
        auto const& message = answer_.scenario.message();
        trip_ = {answer,
                 answer_.verdict,
                 answer_.count,
                 {message.to_service_name.text()},
                 {message.origin_database.value_or("outside")}};
    }

    MapTrip build() && {
        add_server(answer_.server, Presence::on_path);
        for (auto const& hop : answer_.path) add_hop(hop);
        if (stops_early())
            for (auto const& site : estate_.sites_with(answer_.scenario.message().to_service_name))
                add_server(estate_.server(site.server).name, Presence::not_reached);
        if (answer_.error) trip_.causes.push_back({diagnosis::Kind::not_given, {answer_.error->message}});
        add_cause_of_verdict();
        return std::move(trip_);
    }

private:
    std::size_t add_server(std::string const& name, Presence presence) {
        auto const [entry, is_new] = positions_.try_emplace(name, trip_.servers.size());
        if (is_new)
            trip_.servers.push_back(presence == Presence::not_given
                                        ? missing_server(name)
                                        : map_server(*servers_.at(name), presence));
        return entry->second;
    }

    // Causes of one kind share an entry, so that a fault on 500 spokes is listed once.
    std::size_t add_cause(diagnosis::Diagnostic const& diagnostic) {
        auto const [entry, is_new] = causes_.try_emplace(diagnostic.kind, trip_.causes.size());
        if (is_new) trip_.causes.push_back({diagnostic.kind, {}, diagnostic.severity == Severity::error});
        trip_.causes[entry->second].messages.insert(diagnostic.message);
        return entry->second;
    }

    // A cause such as a disabled queue or a failed login belongs to no hop.
    void add_cause_of_verdict() {
        auto const& all = answer_.diagnostics;
        auto const most_severe = std::max_element(
            all.begin(), all.end(), [](auto const& a, auto const& b) { return a.severity < b.severity; });
        if (most_severe != all.end()) add_cause(*most_severe);
    }

    void add_hop(diagnosis::PathHop const& hop) {
        MapHop added{.leg = hop.leg,
                     .result = hop.result,
                     .from = add_server(hop.server, Presence::on_path),
                     .tables = label_if_any(hop.table),
                     .routes = label_if_any(hop.route),
                     .receivers = label_if_any(hop.database),
                     .path_index = trip_.hops.size()};
        if (!hop.next_server.empty())
            added.to = add_server(hop.next_server, Presence::on_path);
        else if (!hop.address.empty() && hop.result != HopResult::blocked)
            added.to = add_server(hop.address, Presence::not_given);
        if (added.to == added.from) added.to.reset();
        if (hop.diagnostic) added.cause = add_cause(answer_.diagnostics[*hop.diagnostic]);
        trip_.hops.push_back(std::move(added));
    }

    [[nodiscard]] bool stops_early() const {
        return std::none_of(answer_.path.begin(), answer_.path.end(),
                            [](diagnosis::PathHop const& hop) { return !hop.database.empty(); });
    }

    diagnosis::Estate const& estate_;
    ServersByName const& servers_;
    diagnosis::MessageAnswer const& answer_;
    std::map<std::string, std::size_t> positions_;
    std::map<diagnosis::Kind, std::size_t> causes_;
    MapTrip trip_;
};

std::vector<MapServer> servers_without_trip(ServersByName const& servers, std::vector<MapTrip> const& trips) {
    Labels shown;
    for (auto const& trip : trips)
        for (auto const& server : trip.servers)
            if (server.presence != Presence::not_given)
                shown.insert(server.names.begin(), server.names.end());
    MapTrip idle;
    for (auto const& [name, server] : servers)
        if (!shown.contains(shown_name(*server)))
            idle.servers.push_back(map_server(*server, Presence::not_reached));
    return group_servers(std::move(idle)).servers;
}

bool is_more_urgent(MapTrip const& a, MapTrip const& b) {
    if (a.verdict == b.verdict) return a.messages > b.messages;
    return a.verdict == Verdict::blocked || b.verdict == Verdict::arrives;
}

}  // namespace

EstateMap map_of(diagnosis::Diagnosis const& found, std::optional<std::size_t> group) {
    ServersByName servers;
    for (diagnosis::ServerId i = 0; i < found.estate.size(); ++i)
        servers.emplace(found.estate.server(i).name, &found.estate.server(i));
    std::vector<std::size_t> all(found.answers.size());
    std::iota(all.begin(), all.end(), std::size_t{0});

    EstateMap map;
    for (auto const answer : group ? found.groups[*group].answers : all)
        map.trips.push_back(group_servers(TripBuilder(found, servers, answer).build()));
    map.trips = group_trips(std::move(map.trips));
    map.other_servers = servers_without_trip(servers, map.trips);
    std::stable_sort(map.trips.begin(), map.trips.end(), is_more_urgent);
    if (map.trips.size() > most_trips) {
        map.omitted_trips = map.trips.size() - most_trips;
        map.trips.resize(most_trips);
    }
    return map;
}

}  // namespace ssbroute::picture

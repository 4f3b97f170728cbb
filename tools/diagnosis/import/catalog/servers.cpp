#include "diagnosis/import/catalog/servers.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

#include "diagnosis/model/host_and_port.hpp"
#include "model/stand_in.hpp"

namespace ssbroute::formats {

Server& Servers::named(std::string_view name) {
    auto place = places_.find(ascii::lower(name));
    if (place == places_.end()) {
        auto const server = binding_.declare(name);
        place = places_.emplace(ascii::lower(server), servers_.size()).first;
        if (place->second == servers_.size()) {
            servers_.emplace_back(server, strictness_);
            auto const host = ServerIdentity::parse(server).host;
            if (!diagnosis::is_loopback_host(host)) servers_.back().add_host(host);
        }
        if (auto const given = ServerIdentity::parse(name);
            given.has_domain() && binding_.resolve(name).kind == BoundName::Kind::merged &&
            binding_.replicas_behind(name).empty())
            servers_[place->second].add_host(given.host);
        auto const index = place->second;
        place = places_.emplace(ascii::lower(name), index).first;
    }
    used_.insert(place->second);
    return servers_[place->second];
}

bool Servers::has(std::string_view name) const {
    return places_.contains(ascii::lower(binding_.resolve(name).server));
}

void Servers::assume_ports() {
    constexpr int conventional_port = 4022;  // CREATE ENDPOINT
    std::unordered_map<std::string, std::size_t> servers_of;
    for (auto const& server : servers_)
        for (auto const& host : server.hosts()) ++servers_of[ascii::lower(host)];
    for (auto& server : servers_) {
        auto const& hosts = server.hosts();
        bool const is_alone = std::all_of(hosts.begin(), hosts.end(), [&](auto const& host) {
            return servers_of.at(ascii::lower(host)) == 1;
        });
        // A named instance also shares the computer of a server that has only the short name.
        auto const name = ServerIdentity::parse(server.name());
        bool const is_sibling = name.has_domain() && name.instance != "" && servers_of.contains(name.key());
        if (is_alone && !is_sibling) server.assume_port(conventional_port);
    }
}

std::size_t Servers::doubt_all(Change const& change, Doubt const& cause) {
    std::size_t cost = 0;
    for (auto& server : servers_) cost += server.doubt(change, cause);
    return cost;
}

std::vector<std::shared_ptr<Procedure const>>& Servers::procedures(std::string_view server,
                                                                   std::string_view procedure) {
    return procedures_[{ascii::lower(binding_.resolve(server).server), ascii::lower(procedure)}];
}

std::vector<std::string> Servers::take_used() {
    std::vector<std::string> names;
    for (auto const index : std::exchange(used_, {})) names.push_back(servers_[index].name());
    return names;
}

BrokerIdentifier Servers::stand_in() {
    while (!reserve(stand_in_identifier(stand_ins_).text())) ++stand_ins_;
    return stand_in_identifier(stand_ins_);
}

bool Servers::reserve(std::string_view guid) { return reserved_.insert(ascii::lower(guid)).second; }

void Servers::reserve_literals(std::string_view text) {
    for (auto const one : stand_in_candidates(text)) reserve(one);
}

}  // namespace ssbroute::formats

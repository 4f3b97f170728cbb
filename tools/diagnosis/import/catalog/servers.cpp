#include "diagnosis/import/catalog/servers.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <utility>

#include "model/stand_in.hpp"

namespace ssbroute::formats {
namespace {

std::string_view without_protocol(std::string_view server) {
    for (std::string_view const prefix : {"tcp:", "np:\\\\", "np:", "lpc:", "admin:"})
        if (ascii::equal_without_case(server.substr(0, prefix.size()), prefix))
            return server.substr(prefix.size());
    return server;
}

// The protocol and the default port do not distinguish servers.
std::string server_key(std::string_view server) {
    constexpr std::string_view default_port = ",1433";
    if (server.ends_with(default_port)) server.remove_suffix(default_port.size());
    return ascii::lower(without_protocol(server));
}

}  // namespace

bool is_this_computer(std::string_view host) {
    constexpr std::array<std::string_view, 6> names = {".",         local_server, "localhost",
                                                       "127.0.0.1", "::1",        "[::1]"};
    return std::any_of(names.begin(), names.end(),
                       [&](auto name) { return ascii::equal_without_case(host, name); });
}

std::string_view Servers::without_alias(std::string_view name) const {
    auto const alias = aliases_.find(server_key(name));
    return alias == aliases_.end() ? name : std::string_view(alias->second);
}

Server& Servers::named(std::string_view name) {
    name = without_alias(name);
    auto const [place, is_new] = places_.emplace(server_key(name), servers_.size());
    if (is_new) {
        servers_.emplace_back(std::string(name), strictness_);
        auto const server = without_protocol(name);
        auto const host = server.substr(0, server.find_first_of("\\,"));
        if (!is_this_computer(host)) servers_.back().add_host(host);
    }
    used_.insert(place->second);
    return servers_[place->second];
}

bool Servers::has(std::string_view name) const { return places_.contains(server_key(name)); }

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
        if (is_alone) server.assume_port(conventional_port);
    }
}

std::size_t Servers::doubt_all(Change const& change, Doubt const& cause) {
    std::size_t cost = 0;
    for (auto& server : servers_) cost += server.doubt(change, cause);
    return cost;
}

std::vector<std::shared_ptr<Procedure const>>& Servers::procedures(std::string_view server,
                                                                   std::string_view procedure) {
    return procedures_[{server_key(without_alias(server)), ascii::lower(procedure)}];
}

void Servers::add_alias(std::string_view alias, std::string_view name) {
    aliases_.emplace(server_key(alias), name);
}

std::vector<std::string> Servers::take_used() {
    std::vector<std::string> names;
    for (auto const index : std::exchange(used_, {})) names.push_back(servers_[index].name());
    return names;
}

BrokerIdentifier Servers::stand_in() { return stand_in_identifier(++stand_ins_); }

}  // namespace ssbroute::formats

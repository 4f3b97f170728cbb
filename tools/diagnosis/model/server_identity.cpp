#include "diagnosis/model/server_identity.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "model/ascii.hpp"

namespace ssbroute {
namespace {

std::string_view without_protocol(std::string_view server) {
    for (std::string_view const prefix : {"tcp:", "np:\\\\", "np:", "lpc:", "admin:"})
        if (ascii::equal_without_case(server.substr(0, prefix.size()), prefix))
            return server.substr(prefix.size());
    return server;
}

}  // namespace

std::string_view first_label(std::string_view host) {
    bool const is_numeric =
        host.starts_with('[') || host.find_first_not_of("0123456789.") == std::string_view::npos;
    return is_numeric ? host : host.substr(0, host.find('.'));
}

ServerIdentity ServerIdentity::parse(std::string_view name) {
    auto const server = without_protocol(name);
    auto const end = std::min(server.find_first_of("\\,"), server.size());
    auto suffix = ascii::lower(server.substr(end, server.find(',', end + 1) - end));
    if (suffix == "\\mssqlserver" || suffix == ",1433") suffix.clear();
    return {std::string(name), std::string(server.substr(0, end)), suffix};
}

std::string ServerIdentity::key() const { return ascii::lower(first_label(host)); }

bool ServerIdentity::matches(ServerIdentity const& other) const {
    bool const is_same_host = ascii::equal_without_case(host, other.host) ||
                              ascii::equal_without_case(first_label(host), other.host) ||
                              ascii::equal_without_case(host, first_label(other.host));
    if (!is_same_host) return false;
    if (instance && other.instance) return instance == other.instance;
    return !broker_port || !other.broker_port || broker_port == other.broker_port;
}

void ServerNames::add(ServerIdentity identity, std::string_view server) {
    auto& entries = by_key_[identity.key()];
    Entry entry{std::move(identity), std::string(server)};
    if (std::find(entries.begin(), entries.end(), entry) == entries.end())
        entries.push_back(std::move(entry));
}

std::vector<std::string> ServerNames::find(ServerIdentity const& wanted) const {
    auto const found = by_key_.find(wanted.key());
    if (found == by_key_.end()) return {};
    auto const& entries = found->second;
    std::map<std::string, std::string> exact;  // both by lowercase name
    std::map<std::string, std::string> others;
    for (auto const& entry : entries) {
        if (!wanted.matches(entry.identity)) continue;
        auto const has_other_domain = [&](Entry const& one) {
            return one.server == entry.server && one.identity.has_domain() &&
                   !ascii::equal_without_case(one.identity.host, wanted.host);
        };
        if (wanted.has_domain() && !entry.identity.has_domain() &&
            std::any_of(entries.begin(), entries.end(), has_other_domain))
            continue;
        auto const own = ServerIdentity::parse(entry.server);
        bool const is_exact =
            ascii::equal_without_case(own.host, wanted.host) && own.instance == wanted.instance;
        if (is_exact && ascii::equal_without_case(entry.server, wanted.spelling)) return {entry.server};
        (is_exact ? exact : others).emplace(ascii::lower(entry.server), entry.server);
    }
    std::vector<std::string> servers;
    for (auto const& one : exact.empty() ? others : exact) servers.push_back(one.second);
    return servers;
}

std::vector<std::size_t> ServerNames::find_in(std::vector<std::string_view> const& servers,
                                              std::string_view name) {
    ServerNames names;
    for (auto const server : servers) names.add(ServerIdentity::parse(server), server);
    auto const found = names.find(ServerIdentity::parse(name));
    std::vector<std::size_t> indexes;
    for (std::size_t index = 0; index < servers.size(); ++index)
        if (std::find(found.begin(), found.end(), servers[index]) != found.end()) indexes.push_back(index);
    return indexes;
}

}  // namespace ssbroute

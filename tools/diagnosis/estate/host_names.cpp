#include "diagnosis/estate/host_names.hpp"

#include <algorithm>
#include <fmt/format.h>

#include "diagnosis/lookup.hpp"
#include "diagnosis/model/server_identity.hpp"
#include "model/ascii.hpp"

namespace ssbroute::diagnosis {
namespace {

std::string domain_of(std::string_view host) { return ascii::lower(host.substr(first_label(host).size())); }

}  // namespace

Expected<HostNames> HostNames::create(std::vector<Server> const& servers, std::vector<Alias> const& aliases) {
    HostNames result;
    std::unordered_map<std::string, ServerId> by_name;
    for (auto const& server : servers) {
        by_name.emplace(ascii::lower(server.name), result.names_.size());
        result.add(server);
    }
    std::vector<AliasTarget> targets;
    std::unordered_map<std::string, std::vector<AliasTarget>> by_host;
    for (auto const& alias : aliases) {
        auto const where = alias.host + "=" + alias.server;
        auto const server = by_name.find(ascii::lower(alias.server));
        if (server == by_name.end())
            return tl::unexpected(Error{where, fmt::format("no given server is named '{}'", alias.server)});
        auto const parsed = host_and_port(alias.host);
        if (parsed.host.empty()) return tl::unexpected(Error{where, "an alias must be HOST or HOST:PORT"});
        targets.push_back({parsed, server->second, !has_client_port(alias.host), alias.binds_files});
        by_host[ascii::lower(parsed.host)].push_back(targets.back());
    }
    for (auto const& target : targets)
        result.add_alias(servers, target, by_host.at(ascii::lower(target.address.host)));
    return result;
}

// An alias for several servers is a listener, unless ports tell them apart.
void HostNames::add_alias(std::vector<Server> const& servers, AliasTarget const& alias,
                          std::vector<AliasTarget> const& same_host) {
    auto const& host = alias.address.host;
    auto const port = alias.address.port;
    bool const is_shared = any_of(same_host, [&](AliasTarget const& other) {
        return other.server != alias.server && (!port || !other.address.port || other.address.port == port);
    });
    bool const is_listener = any_of(values_of(by_host_, ascii::lower(host)),
                                    [](Entry const& one) { return one.role != ListenerRole::none; });
    auto role = is_shared || is_listener ? role_behind(servers[alias.server], host) : ListenerRole::none;
    // An alias for one server says where a listener leads, if the export does not.
    if (!is_shared && is_listener && role != ListenerRole::secondary) role = ListenerRole::primary;
    auto& names = names_[alias.server];
    if ((is_shared || is_listener) && names.shared_alias.empty()) names.shared_alias = host;
    if (alias.is_declared) names.aliases.push_back({alias.address, alias.binds_files && !port});
    if (names.domain.empty() && is_computer_name(alias.server, host)) names.domain = domain_of(host);
    add(host, {alias.server, port ? port : names.port, true, role, port.has_value(), alias.is_declared});
}

void HostNames::add(Server const& server) {
    ServerId const id = names_.size();
    auto const& facts = server.background.facts;
    Names names{server.port()};
    auto const add_own = [&](std::string const& host, std::optional<int> port) {
        add(host, {.server = id,
                   .port = port,
                   .is_declared = !server.is_merged_name(host) || host == server.host()});
    };
    names.instance = ServerIdentity::parse(server.connection_name()).instance.value_or("");
    if (facts.is_provisional) names.provisional_domain = domain_of(ServerIdentity::parse(server.name).host);
    if (!facts.hosts.empty()) names.computer = ascii::lower(server.host());
    for (auto const& address : server.instance.addresses()) {
        auto const parsed = host_and_port(address.text());
        if (is_loopback_host(parsed.host)) continue;
        if (names.computer.empty()) names.computer = ascii::lower(parsed.host);
        add_own(parsed.host, names.port ? parsed.port : std::nullopt);
    }
    for (auto const& host : facts.hosts) add_own(host, names.port);
    if (auto const host = host_and_port(server.name).host; !is_loopback_host(host)) add_own(host, names.port);
    for (auto const& host : facts.listeners) {
        auto const role = role_behind(server, host);
        add(host, {id, names.port, true, role == ListenerRole::none ? ListenerRole::unknown : role});
    }
    names.domain = domain_of(server.host());
    if (facts.server_name) names.reported = ascii::lower(facts.server_name->value);
    by_computer_[names.computer].push_back(id);
    names_.push_back(std::move(names));
}

void HostNames::add(std::string const& host, Entry entry) {
    if (host.empty()) return;
    auto const key = ascii::lower(host);
    by_host_[key].push_back(entry);
    if (auto const label = first_label(key); label != key)
        by_first_label_[std::string(label)].push_back(entry);
}

// sql01 matches sql01.example.com and the other way round, but sql01.test does not match sql01.prod.
std::vector<HostNames::Entry> HostNames::by_other_form(std::string const& host) const {
    std::string const label(first_label(host));
    auto const& qualified = values_of(by_first_label_, label);
    if (label == host) return qualified;
    auto entries = values_of(by_host_, label);
    std::erase_if(entries, [&](Entry const& entry) {
        return any_of(qualified, [&](Entry const& other) { return other.server == entry.server; });
    });
    return entries;
}

// A provisional server answers only to provisional servers of its domain, such as the rest of a lab.
HostNames::Candidates HostNames::candidates_for(ServerId from, std::string const& host,
                                                std::optional<int> port) const {
    auto const visible = [&](std::vector<Entry> entries) {
        std::erase_if(entries, [&](Entry const& one) {
            auto const& domain = names_[one.server].provisional_domain;
            return domain && !one.is_alias &&
                   (domain != names_[from].provisional_domain || domain != domain_of(host));
        });
        return entries;
    };
    Candidates found{visible(values_of(by_host_, host))};
    // An alias, a listener or a declared qualified name identifies its computer.
    auto const decisive = std::find_if(found.exact.begin(), found.exact.end(), [&](Entry const& one) {
        return one.is_alias || first_label(host) != host;
    });
    // Thousands of servers can share a first label, so its other forms are searched only if they can matter.
    if (decisive == found.exact.end() || !found.has_exact_match(port))
        found.others = visible(by_other_form(host));
    if (decisive != found.exact.end())
        found.erase_if([this, server = decisive->server](Entry const& one) {
            return !one.is_alias && are_on_different_computers(server, one.server);
        });
    return found;
}

bool HostNames::Candidates::has_exact_match(std::optional<int> port) const {
    return any_of(exact, [&](Entry const& one) { return one.is_alias || one.port == port; });
}

// Without both domains, the only sign is that two servers claim to be the same instance.
bool HostNames::are_on_different_computers(ServerId one, ServerId other) const {
    auto const& a = names_[one];
    auto const& b = names_[other];
    if (!a.domain.empty() && !b.domain.empty()) return a.domain != b.domain;
    return one != other && !a.reported.empty() && a.reported == b.reported && a.instance == b.instance;
}

// The servers whose computers have the name, if there are several such computers. A listener or an alias
// settles where a name leads.
std::set<ServerId> HostNames::rivals_among(Candidates const& found) const {
    if (any_of(found.exact, [](Entry const& one) { return one.is_alias; })) return {};
    std::set<ServerId> servers;
    for (auto const* entries : {&found.exact, &found.others})
        for (auto const& one : *entries)
            if (!one.is_alias) servers.insert(one.server);
    for (auto const one : servers)
        if (any_of(servers, [&](ServerId other) { return are_on_different_computers(one, other); }))
            return servers;
    return {};
}

std::optional<ServerId> HostNames::in_own_domain(ServerId from, std::set<ServerId> const& servers) const {
    if (servers.contains(from)) return from;
    for (auto const one : servers)
        if (!names_[from].domain.empty() && names_[one].domain == names_[from].domain) return one;
    return std::nullopt;
}

// A name that fits several computers is assumed to mean the one in the sender's domain. On one computer, the
// exact name wins over its short or qualified form, unless only another instance is known to have the port.
std::vector<HostNames::Entry> HostNames::entries_for(ServerId from, std::string const& host,
                                                     std::optional<int> port) const {
    auto found = candidates_for(from, host, port);
    if (auto const rivals = rivals_among(found); !rivals.empty()) {
        auto const chosen = in_own_domain(from, rivals);
        if (!chosen) return {};
        found.erase_if([&](Entry const& one) { return are_on_different_computers(*chosen, one.server); });
        for (auto& one : found.exact) one.is_by_short_name = true;
    }
    auto const& exact = found.exact;
    if (found.has_exact_match(port)) return exact;
    auto entries = exact;
    for (auto other : found.others) {
        auto const is_same_instance = [&](Entry const& one) {
            return names_[one.server].instance == names_[other.server].instance;
        };
        if (!exact.empty() && (other.port != port || other.is_alias || any_of(exact, is_same_instance)))
            continue;
        other.is_by_short_name = true;
        entries.push_back(other);
    }
    return entries;
}

std::set<ServerId> HostNames::ambiguous_servers(ServerId from, Address const& address) const {
    auto const [host, port] = host_and_port(address.text());
    auto rivals = rivals_among(candidates_for(from, ascii::lower(host), port));
    if (in_own_domain(from, rivals)) rivals.clear();
    return rivals;
}

std::vector<HostMatch> HostNames::on_same_computer(ServerId from, int port) const {
    if (names_[from].port == port) return {{from}};
    for (auto const server : values_of(by_computer_, names_[from].computer))
        if (names_[server].port == port) return {{server}};
    return {};
}

std::vector<HostMatch> HostNames::resolve(ServerId from, Address const& address) const {
    if (!address.is_network()) return {};
    auto const wanted = host_and_port(address.text());
    auto const host = ascii::lower(wanted.host);
    if (is_loopback_host(host) && wanted.port)
        if (auto found = on_same_computer(from, *wanted.port); !found.empty()) return found;

    auto const entries = entries_for(from, host, wanted.port);
    bool const is_port_taken = any_of(entries, [&](Entry const& one) { return one.port == wanted.port; });
    std::vector<HostMatch> matches;
    for (auto const& entry : entries) {
        // With an unusual port, a server's own host name probably means another instance on that computer.
        bool const is_sibling = entry.server == from && wanted.port != usual_broker_port;
        if (!entry.port && !entry.is_alias && (is_port_taken || is_sibling)) continue;
        // The alias says nothing about the other instances of that computer.
        bool const is_for_one_port = entry.is_port_given || (entry.port && is_loopback_host(host));
        if (is_for_one_port && entry.port != wanted.port &&
            (is_port_taken || entry.role == ListenerRole::none))
            continue;
        bool const has_port = entry.port ? entry.port == wanted.port : wanted.port != database_engine_port;
        bool const is_declared =
            entry.is_declared && !entry.is_by_short_name &&
            (!is_loopback_host(host) || names_[from].computer == names_[entry.server].computer);
        auto const known = std::find_if(matches.begin(), matches.end(),
                                        [&](HostMatch const& one) { return one.server == entry.server; });
        if (known == matches.end()) {
            matches.push_back({entry.server, has_port, entry.is_by_short_name, entry.is_alias, entry.role,
                               is_declared, entry.is_port_given});
            continue;
        }
        known->has_port |= has_port;
        known->is_declared |= is_declared;
        known->is_port_given |= entry.is_port_given;
        if (known->role == ListenerRole::unknown && entry.role == ListenerRole::primary)
            known->role = entry.role;
    }
    // Instances on one computer are told apart by their ports. The replicas of a listener are not.
    if (is_port_taken)
        std::erase_if(matches, [](HostMatch const& one) { return !one.has_port && !one.is_alias; });
    return matches;
}

bool HostNames::is_computer_name(ServerId server, std::string_view host) const {
    return ascii::equal_without_case(first_label(names_[server].computer), first_label(host));
}

std::string HostNames::shared_alias(ServerId server) const { return names_[server].shared_alias; }

}  // namespace ssbroute::diagnosis

#include "diagnosis/import/catalog/server_binding.hpp"

#include <algorithm>

#include "diagnosis/model/listener_role.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

bool has_same_host(ServerIdentity const& one, ServerIdentity const& other) {
    return ascii::equal_without_case(one.host, other.host);
}

}  // namespace

// A short name and a qualified one are the same host only if the input has no other domain for it, or an
// alias says so.
bool ServerBinding::may_merge(std::string_view host, std::string_view other) const {
    auto const is_alias = [&](std::string_view from, std::string_view to) {
        return std::any_of(aliases_.begin(), aliases_.end(), [&](HostAlias const& alias) {
            return ascii::equal_without_case(alias.host, from) &&
                   ascii::equal_without_case(ServerIdentity::parse(alias.server).host, to);
        });
    };
    return census_ && (!census_->domains.has_several(host) || is_alias(host, other) || is_alias(other, host));
}

std::vector<ServerBinding::Entry const*> ServerBinding::similar_to(ServerIdentity const& wanted) const {
    std::vector<Entry const*> similar;
    if (auto const found = entries_.find(wanted.key()); found != entries_.end())
        for (auto const& entry : found->second)
            if (entry.identity.instance == wanted.instance) similar.push_back(&entry);
    return similar;
}

// A domain that was only assumed rules nothing out.
bool ServerBinding::is_in_other_domain(std::string const& server, ServerIdentity const& wanted) const {
    auto const similar = similar_to(wanted);
    return wanted.has_domain() && std::any_of(similar.begin(), similar.end(), [&](Entry const* one) {
               return one->bound.server == server && one->bound.kind != BoundName::Kind::merged &&
                      one->identity.has_domain() && !has_same_host(one->identity, wanted);
           });
}

std::set<std::string> ServerBinding::candidates(ServerIdentity const& wanted) const {
    std::set<std::string> servers;
    for (auto const* one : similar_to(wanted))
        if (one->identity.matches(wanted) && !is_in_other_domain(one->bound.server, wanted))
            servers.insert(one->bound.server);
    return servers;
}

BoundName ServerBinding::resolve(std::string_view name) const {
    if (auto const found = listener_names_.find(ascii::lower(name)); found != listener_names_.end())
        return found->second;
    auto const wanted = ServerIdentity::parse(name);
    std::map<std::string, BoundName> exact;  // by server
    for (auto const* one : similar_to(wanted)) {
        if (!has_same_host(one->identity, wanted)) continue;
        if (ascii::equal_without_case(one->bound.server, name)) return one->bound;
        exact.emplace(one->bound.server, one->bound);
    }
    if (exact.size() == 1) return exact.begin()->second;
    auto const servers = candidates(wanted);
    if (servers.size() == 1 && may_merge(wanted.host, ServerIdentity::parse(*servers.begin()).host))
        return {std::string(name), *servers.begin(), BoundName::Kind::merged};
    return {std::string(name), std::string(name)};
}

std::vector<std::string> ServerBinding::namesakes(std::string const& server) const {
    std::vector<std::string> others;
    for (auto const& other : candidates(ServerIdentity::parse(server)))
        if (other != server && !is_in_other_domain(server, ServerIdentity::parse(other)))
            others.push_back(other);
    return others;
}

std::vector<ListenerReplica> ServerBinding::replicas_behind(std::string_view name) const {
    auto wanted = ServerIdentity::parse(name);
    wanted.instance = "";
    std::vector<ListenerReplica> replicas;
    if (auto const found = seen_.replicas.find(wanted.key()); found != seen_.replicas.end())
        for (auto one : found->second) {
            one.server = resolve(one.server).server;
            if (wanted.matches(ServerIdentity::parse(one.listener)) &&
                !is_in_other_domain(one.server, wanted))
                replicas.push_back(std::move(one));
        }
    return replicas;
}

std::set<std::string> ServerBinding::portless_neighbors(std::string_view name) const {
    auto wanted = ServerIdentity::parse(name);
    auto const found = entries_.find(wanted.key());
    // Port 1433 parses as the default instance, but a named instance can listen on it too.
    bool const selects_by_port = has_client_port(name) && !wanted.instance.value_or("").starts_with('\\');
    if (!selects_by_port || found == entries_.end()) return {};
    std::set<std::string> servers;
    for (auto const& [identity, bound] : found->second) {
        wanted.instance = identity.instance;
        if (!has_client_port(bound.server) && identity.matches(wanted) &&
            !is_in_other_domain(bound.server, wanted))
            servers.insert(bound.server);
    }
    return servers;
}

void ServerBinding::insert(BoundName bound) {
    auto identity = ServerIdentity::parse(bound.name);
    auto& entries = entries_[identity.key()];
    for (auto const& one : entries) {
        bool const is_same_instance = one.identity.instance == identity.instance;
        if (!has_same_host(one.identity, identity) || (is_same_instance && one.bound.server != bound.server))
            has_rival_names_ = true;
        else if (is_same_instance)
            return;
    }
    entries.push_back({std::move(identity), std::move(bound)});
}

void ServerBinding::add(BoundName bound) {
    auto const identity = ServerIdentity::parse(bound.name);
    seen_.domains.add(identity.host);
    // Every server with this host name reports the short form, so that form does not identify one of them.
    if (bound.kind == BoundName::Kind::stated && !identity.has_domain() &&
        identity.matches(ServerIdentity::parse(bound.server)))
        return;
    insert(std::move(bound));
}

void ServerBinding::add_saved(BoundName const& bound) {
    seen_.saved.insert(bound);
    add(bound);
}

void ServerBinding::add_listeners(std::string const& server, ServerFacts const& facts) {
    for (auto const& listener : facts.listeners) {
        seen_.domains.add(listener);
        bool const is_primary = diagnosis::role_behind(facts, listener) == diagnosis::ListenerRole::primary;
        seen_.replicas[ServerIdentity::parse(listener).key()].insert({listener, server, is_primary});
    }
}

// A listener means its only primary, unless an export or an alias gives the name to one server.
void ServerBinding::bind_to_primary(std::string const& name) {
    auto const wanted = ServerIdentity::parse(name);
    std::map<std::string, std::string> primaries;  // with the listener as each exports it
    for (auto const& one : replicas_behind(name))
        if (one.is_primary) primaries.emplace(one.server, one.listener);
    if (primaries.size() != 1 || candidates(wanted).contains(resolve(name).server)) return;
    auto const& [primary, listener] = *primaries.begin();
    // A listener has its own port, but an instance name may select another instance on the primary's host.
    if (wanted.instance.value_or("").starts_with('\\') &&
        wanted.instance != ServerIdentity::parse(primary).instance)
        return;
    bool const is_exact = ascii::equal_without_case(wanted.host, listener);
    if (is_exact || may_merge(wanted.host, listener))
        listener_names_[ascii::lower(name)] = {name, primary,
                                               is_exact ? BoundName::Kind::stated : BoundName::Kind::merged};
}

// An alias with a port binds only another form of the server's name, and none renames a server of an export.
void ServerBinding::bind_aliases(std::set<std::string> const& undeclared) {
    if (aliases_.empty()) return;
    ServerNames known;
    for (auto const& name : undeclared) known.add(ServerIdentity::parse(name), name);
    for (auto const& same_key : entries_)
        for (auto const& one : same_key.second) known.add(one.identity, one.bound.name);
    for (auto const& alias : aliases_) {
        auto const found = known.find(ServerIdentity::parse(alias.server));
        if (found.size() != 1) continue;
        auto const target = ServerIdentity::parse(found.front());
        auto const name =
            has_client_port(alias.host) ? alias.host : alias.host + target.instance.value_or("");
        if (!alias.has_port || ServerIdentity::parse(name).matches(target))
            insert({name, declare(found.front()), BoundName::Kind::stated});
    }
}

// Short names come first, so that a merge never gives a server its domain.
void ServerBinding::declare_all(std::set<std::string> names) {
    names.insert(seen_.used.begin(), seen_.used.end());
    for (auto const& bound : seen_.saved) add(bound);
    bind_aliases(names);
    for (auto const& name : names) bind_to_primary(name);
    for (bool const has_domain : {false, true})
        for (auto const& name : names)
            if (ServerIdentity::parse(name).has_domain() == has_domain) declare(name);
    late_servers_.clear();
}

std::string ServerBinding::declare(std::string_view name) {
    auto const identity = ServerIdentity::parse(name);
    auto const bound = resolve(name);
    auto const known = similar_to(identity).size();
    seen_.domains.add(identity.host);
    insert(bound);
    if (similar_to(identity).size() > known) late_servers_.insert(bound.server);
    // The first spelling has named this server, so the order of the files has.
    if (name != bound.server && late_servers_.contains(bound.server)) has_rival_names_ = true;
    return bound.server;
}

void ServerBinding::use(std::string const& name, Place const& place) {
    auto& places = uses_[name];
    if (places.empty() || places.back().file != place.file) places.push_back(place);
    if (seen_.used.insert(name).second) declare(name);
}

bool ServerBinding::needs_another_pass() const {
    auto const is_aliased = [&](std::string const& server) {
        return std::any_of(aliases_.begin(), aliases_.end(), [&](HostAlias const& alias) {
            return ServerIdentity::parse(alias.host).key() == ServerIdentity::parse(server).key();
        });
    };
    auto const is_listener = [&](std::string const& name) { return !replicas_behind(name).empty(); };
    return census_ != seen_ &&
           (has_rival_names_ || std::any_of(seen_.used.begin(), seen_.used.end(), is_listener) ||
            std::any_of(late_servers_.begin(), late_servers_.end(), is_aliased));
}

}  // namespace ssbroute::formats

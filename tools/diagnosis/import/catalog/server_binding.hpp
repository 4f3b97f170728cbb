// Decides which server each name in the input means. The order of the files plays no part.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "diagnosis/model/facts.hpp"
#include "diagnosis/model/host_domains.hpp"
#include "diagnosis/model/place.hpp"
#include "diagnosis/model/server_identity.hpp"

namespace ssbroute::formats {

/// The caller's statement that a host is a certain server.
struct HostAlias {
    /// `HOST`, or `HOST,PORT` for one instance.
    std::string host;
    std::string server;
    /// It holds for one Service Broker port, so the host itself may be another computer.
    bool has_port = false;
};

/// A server whose export lists an availability group listener.
struct ListenerReplica {
    std::string listener;
    std::string server;
    bool is_primary = false;

    friend bool operator==(ListenerReplica const&, ListenerReplica const&) = default;
    friend bool operator<(ListenerReplica const& a, ListenerReplica const& b) {
        return std::tie(a.listener, a.server, a.is_primary) < std::tie(b.listener, b.server, b.is_primary);
    }
};

/// A name in the form of sqlcmd's `-S`, and the server that it means.
struct BoundName {
    enum class Kind : std::uint8_t {
        own,     ///< the server is imported under this name
        stated,  ///< the server reports this name, or an alias gives it
        merged,  ///< it is assumed to be the short or qualified form of another name
    };

    std::string name;
    std::string server;
    Kind kind = Kind::own;

    friend bool operator==(BoundName const&, BoundName const&) = default;
    friend bool operator<(BoundName const& a, BoundName const& b) {
        return std::tie(a.kind, a.name, a.server) < std::tie(b.kind, b.name, b.server);
    }
};

/// The names in the whole input. Only a full pass finds them, because `:connect` can use variables.
struct NameCensus {
    HostDomains domains = {};
    /// The names under which files are applied.
    std::set<std::string> used = {};
    /// The other names of the servers in saved imports.
    std::set<BoundName> saved = {};
    /// By the ServerIdentity::key of the listener.
    std::map<std::string, std::set<ListenerReplica>> replicas = {};

    friend bool operator==(NameCensus const&, NameCensus const&) = default;
};

class ServerBinding {
public:
    /// Without a census, a short name and a qualified one are never merged.
    explicit ServerBinding(std::optional<NameCensus> census = {}, std::vector<HostAlias> aliases = {})
        : census_(std::move(census)), aliases_(std::move(aliases)), seen_(census_.value_or(NameCensus())) {}

    /// Whether a short host name and a qualified one, in either order, are the same host.
    [[nodiscard]] bool may_merge(std::string_view host, std::string_view other) const;

    void add(BoundName bound);
    void add_saved(BoundName const& bound);
    void add_listeners(std::string const& server, ServerFacts const& facts);
    /// Binds the aliases, these names and those of the census. Call it after adding the names of exports.
    void declare_all(std::set<std::string> names);
    /// Binds a name, and returns its server.
    std::string declare(std::string_view name);
    /// Declares a name under which a file is applied.
    void use(std::string const& name, Place const& place);
    /// Counts the domains of hosts that the input mentions without applying a file to them.
    template <typename Hosts>
    void count(Hosts const& hosts) {
        seen_.domains.add(hosts);
    }

    [[nodiscard]] BoundName resolve(std::string_view name) const;
    /// The other servers that a server may be, in alphabetical order.
    [[nodiscard]] std::vector<std::string> namesakes(std::string const& server) const;
    /// The servers that export a listener with this name, in its short or qualified form.
    [[nodiscard]] std::vector<ListenerReplica> replicas_behind(std::string_view name) const;
    /// For `HOST,PORT`, the servers on that host that are named without a port.
    [[nodiscard]] std::set<std::string> portless_neighbors(std::string_view name) const;
    /// For each name, its first use in each file.
    [[nodiscard]] std::map<std::string, std::vector<Place>> const& uses() const { return uses_; }

    /// The given census, plus the names that were met since.
    [[nodiscard]] NameCensus const& seen() const { return seen_; }
    /// Whether another pass, with `seen` as its census, could bind a name differently.
    [[nodiscard]] bool needs_another_pass() const;

private:
    struct Entry {
        ServerIdentity identity;
        BoundName bound;
    };

    void insert(BoundName bound);
    void bind_aliases(std::set<std::string> const& undeclared);
    void bind_to_primary(std::string const& name);
    // The names of the same instance on a host with the same first label.
    [[nodiscard]] std::vector<Entry const*> similar_to(ServerIdentity const& wanted) const;
    // The servers that nothing tells apart from this name.
    [[nodiscard]] std::set<std::string> candidates(ServerIdentity const& wanted) const;
    [[nodiscard]] bool is_in_other_domain(std::string const& server, ServerIdentity const& wanted) const;

    std::optional<NameCensus> census_;
    std::vector<HostAlias> aliases_;
    NameCensus seen_;
    std::map<std::string, std::vector<Entry>> entries_;  // by ServerIdentity::key
    std::map<std::string, BoundName> listener_names_;    // by lowercase name
    std::map<std::string, std::vector<Place>> uses_;
    std::set<std::string> late_servers_;  // those that declare_all did not know
    bool has_rival_names_ = false;
};

}  // namespace ssbroute::formats

// Which given servers a network address refers to.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "diagnosis/estate/listeners.hpp"
#include "diagnosis/estate/server.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "model/address.hpp"
#include "model/error.hpp"

namespace ssbroute::diagnosis {

/// Another name for a server, such as a listener or an IP address. `host` may include a port.
struct Alias {
    std::string host;
    std::string server;
};

/// A server that has the host name of an address.
struct HostMatch {
    ServerId server = 0;
    /// False if the server is known to listen on another port.
    bool has_port = true;
    /// The match takes a short name and a fully qualified name to be the same host.
    bool is_by_short_name = false;
    /// The name is an alias or a listener, so it can stand for several replicas.
    bool is_alias = false;
    ListenerRole role = ListenerRole::none;
    /// The input or an alias states that the server has this name. A route to it is no such statement.
    bool is_declared = true;
    /// The port comes from an alias, so it may be mapped to another one.
    bool is_port_given = false;
};

class HostNames {
public:
    /// Fails if an alias is malformed or names no server.
    static Expected<HostNames> create(std::vector<Server> const& servers, std::vector<Alias> const& aliases);

    [[nodiscard]] std::vector<HostMatch> resolve(ServerId from, Address const& address) const;
    /// Whether the host is the server's computer in some domain, as opposed to a listener or a DNS alias.
    [[nodiscard]] bool is_computer_name(ServerId server, std::string_view host) const;
    /// An alias that the server shares with another, which is taken to be a listener; empty if there is none.
    [[nodiscard]] std::string shared_alias(ServerId server) const;
    /// The server's own host, which can be empty, followed by its aliases.
    [[nodiscard]] std::vector<HostAndPort> const& names_of(ServerId id) const { return names_[id].hosts; }

private:
    struct Entry {
        ServerId server = 0;
        std::optional<int> port;
        bool is_alias = false;
        ListenerRole role = ListenerRole::none;
        /// The user gave the port with the alias, so another port of that host is another instance.
        bool is_port_given = false;
        bool is_declared = true;
        bool is_by_short_name = false;
    };
    struct Names {
        std::optional<int> port;
        std::vector<HostAndPort> hosts;
        /// Empty for servers whose addresses name no computer; they are taken to share one.
        std::string computer = {};
        std::string shared_alias = {};
        /// As in ServerIdentity.
        std::string instance = {};
        /// Set for a provisional server: the domain of its name, which can be empty.
        std::optional<std::string> provisional_domain = {};
    };
    struct AliasTarget {
        HostAndPort address;
        ServerId server = 0;
        bool is_declared = true;
    };
    using Entries = std::unordered_map<std::string, std::vector<Entry>>;

    void add(Server const& server);
    void add(std::string const& host, Entry entry);
    void add_alias(std::vector<Server> const& servers, AliasTarget const& alias,
                   std::vector<AliasTarget> const& same_host);
    [[nodiscard]] std::vector<Entry> by_other_form(std::string const& host) const;
    [[nodiscard]] std::vector<Entry> entries_for(ServerId from, std::string const& host,
                                                 std::optional<int> port) const;
    [[nodiscard]] std::vector<HostMatch> on_same_computer(ServerId from, int port) const;

    // Keys are in lower case.
    Entries by_host_;
    Entries by_first_label_;  // of fully qualified names only
    std::unordered_map<std::string, std::vector<ServerId>> by_computer_;
    std::vector<Names> names_;
};

}  // namespace ssbroute::diagnosis

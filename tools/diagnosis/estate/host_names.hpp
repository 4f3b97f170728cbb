// Which given servers a network address refers to.
#pragma once

#include <optional>
#include <set>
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
    /// A script connects to this name, or a file is given under it.
    bool binds_files = false;
};

/// A name that the user has declared for a server.
struct DeclaredAlias {
    HostAndPort address;
    /// It has no port and binds a file, so it may be a name that only the client knows.
    bool may_be_client_only = false;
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

    /// Whether the name is only assumed to mean the server.
    [[nodiscard]] bool is_assumed() const { return !is_declared && (is_by_short_name || !is_alias); }
};

class HostNames {
public:
    /// Fails if an alias is malformed or names no server.
    static Expected<HostNames> create(std::vector<Server> const& servers, std::vector<Alias> const& aliases);

    /// Empty if no given server has the name, or if the name is ambiguous.
    [[nodiscard]] std::vector<HostMatch> resolve(ServerId from, Address const& address) const;
    /// If the name fits several computers and none is in the sender's domain, their servers.
    [[nodiscard]] std::set<ServerId> ambiguous_servers(ServerId from, Address const& address) const;
    /// Whether the host is the server's computer in some domain, as opposed to a listener or a DNS alias.
    [[nodiscard]] bool is_computer_name(ServerId server, std::string_view host) const;
    /// An alias that the server shares with another, which is taken to be a listener; empty if there is none.
    [[nodiscard]] std::string shared_alias(ServerId server) const;
    [[nodiscard]] std::vector<DeclaredAlias> const& aliases_of(ServerId id) const {
        return names_[id].aliases;
    }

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
        std::vector<DeclaredAlias> aliases = {};
        /// Empty for servers whose addresses name no computer; they are taken to share one.
        std::string computer = {};
        /// Of the computer, from its name or from an alias. Empty if it is not known.
        std::string domain = {};
        /// Its @@SERVERNAME in lowercase. Empty if it is not known.
        std::string reported = {};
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
        bool binds_files = false;
    };
    /// The servers that have a name as it is written, and those that have its short or qualified form.
    struct Candidates {
        std::vector<Entry> exact;
        std::vector<Entry> others = {};

        [[nodiscard]] bool has_exact_match(std::optional<int> port) const;
        template <typename Predicate>
        void erase_if(Predicate const& predicate) {
            std::erase_if(exact, predicate);
            std::erase_if(others, predicate);
        }
    };
    using Entries = std::unordered_map<std::string, std::vector<Entry>>;

    void add(Server const& server);
    void add(std::string const& host, Entry entry);
    void add_alias(std::vector<Server> const& servers, AliasTarget const& alias,
                   std::vector<AliasTarget> const& same_host);
    [[nodiscard]] std::vector<Entry> by_other_form(std::string const& host) const;
    [[nodiscard]] Candidates candidates_for(ServerId from, std::string const& host,
                                            std::optional<int> port) const;
    [[nodiscard]] bool are_on_different_computers(ServerId one, ServerId other) const;
    [[nodiscard]] std::set<ServerId> rivals_among(Candidates const& found) const;
    [[nodiscard]] std::optional<ServerId> in_own_domain(ServerId from,
                                                        std::set<ServerId> const& servers) const;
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

// Decides whether two names refer to the same server.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace ssbroute {

/// `sql01` of `sql01.example.com`. An IP address is returned whole.
std::string_view first_label(std::string_view host);

/// Whether a name has the form `HOST,PORT`. Clients connect to that port, and routes do not.
inline bool has_client_port(std::string_view name) { return name.find(',') != std::string_view::npos; }

struct ServerIdentity {
    /// The whole name as it was written.
    std::string spelling;
    std::string host;
    /// `\INSTANCE` or `,PORT`, and empty for the default instance. Unset if only the machine is known.
    std::optional<std::string> instance = {};
    /// The port of the Service Broker endpoint, which tells apart two instances whose names are unknown.
    std::optional<int> broker_port = {};

    /// Parses `[PROTOCOL:]HOST[\INSTANCE][,PORT]`.
    static ServerIdentity parse(std::string_view name);

    /// The host in lower case and without its domain. Identities that match have the same key.
    [[nodiscard]] std::string key() const;
    [[nodiscard]] bool has_domain() const { return first_label(host) != host; }
    /// Whether nothing tells the two apart. A short host name matches a fully qualified one.
    [[nodiscard]] bool matches(ServerIdentity const& other) const;

    friend bool operator==(ServerIdentity const&, ServerIdentity const&) = default;
};

/// The names under which each server is known.
class ServerNames {
public:
    void add(ServerIdentity identity, std::string_view server);

    /// The servers that match, in alphabetical order. A server with exactly that name wins, and one that is
    /// known to be in another domain does not match. Several results mean that the name is ambiguous.
    [[nodiscard]] std::vector<std::string> find(ServerIdentity const& wanted) const;

    /// The same lookup in a list of servers. Returns indexes.
    static std::vector<std::size_t> find_in(std::vector<std::string_view> const& servers,
                                            std::string_view name);

private:
    struct Entry {
        ServerIdentity identity;
        std::string server;

        friend bool operator==(Entry const&, Entry const&) = default;
    };

    std::unordered_map<std::string, std::vector<Entry>> by_key_;
};

}  // namespace ssbroute

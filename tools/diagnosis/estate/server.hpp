// One server of an estate, and what is known about it.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/model/background.hpp"
#include "diagnosis/model/instance_parts.hpp"
#include "model/instance.hpp"

namespace ssbroute::diagnosis {

/// The index of a server in its estate.
using ServerId = std::size_t;

struct Server {
    std::string name;
    Instance instance;
    Background background = {};
    /// The server was just queried under this name, so a client can connect by it.
    bool is_live = false;
    /// Only scripts and projects describe it, so the user may have no server to export.
    bool has_only_scripts = false;
    /// The databases whose broker identifier was given. The estate fills this in.
    std::set<std::string, std::less<>> identified = {};
    /// The scripts without which the rest of the input can still be checked.
    std::set<std::string> dispensable_scripts = {};
    /// Its read-only or restoring copies of databases on other servers. The estate fills this in.
    std::set<std::string, std::less<>> standby_copies = {};
    /// By database.
    ByName<DiscardedMessages> discarded = {};

    [[nodiscard]] EndpointFacts const& endpoint() const { return background.facts.endpoint; }
    /// All facts are unknown for an object that the input does not describe.
    [[nodiscard]] DatabaseFacts const& facts(std::string_view database) const;
    [[nodiscard]] ServiceFacts const& facts(std::string_view database, ServiceName const& service) const;
    /// Where a route is defined; failing that, its database.
    [[nodiscard]] Place place_of(std::string_view database, std::string_view route = {}) const;

    /// The assumption for this reason about the database or the whole server; nullptr if none was needed.
    [[nodiscard]] Doubt const* assumed(DoubtReason reason, std::string_view database = {}) const;
    /// The endpoint's port, unless it is only assumed.
    [[nodiscard]] std::optional<int> port() const;
    /// Whether the endpoint is known to be missing, stopped or disabled.
    [[nodiscard]] bool is_endpoint_down() const;
    /// Whether the instance's forwarding setting comes from the input and is not a default.
    [[nodiscard]] bool knows_forwarding() const;
    /// Whether the database is a mirror, a replica other than the primary, or a standby copy. It then takes
    /// no part in routing.
    [[nodiscard]] bool is_standby(std::string_view database) const;
    /// The instance with its standby databases disabled.
    [[nodiscard]] Instance active_instance() const;
    [[nodiscard]] bool knows_identifier(std::string_view database) const {
        return identified.contains(database);
    }
    /// Whether a statement that was not evaluated may have created or dropped the service.
    [[nodiscard]] bool is_service_in_doubt(std::string_view database, ServiceName const& service) const;
    /// Whether the input shows that the database does not have the service.
    [[nodiscard]] bool lacks_service(std::string const& database, ServiceName const& service) const;
    /// Whether the host is only assumed to be this server.
    [[nodiscard]] bool is_merged_name(std::string_view host) const;
    /// The name of its computer. Empty if the input gives none.
    [[nodiscard]] std::string host() const;
    /// The name for sqlcmd's :connect. Empty if the input gives none.
    [[nodiscard]] std::string connection_name() const;
    /// What @@SERVERNAME may return there. Empty if the input gives only an address, or nothing.
    [[nodiscard]] std::vector<std::string> own_names() const;
};

/// A database on a server.
struct Site {
    ServerId server = 0;
    std::string database;

    friend bool operator==(Site const&, Site const&) = default;
    friend bool operator<(Site const& a, Site const& b) {
        return a.server != b.server ? a.server < b.server : a.database < b.database;
    }
};

/// Whether a database has the service, even if its broker is disabled.
bool has_service(Database const& database, ServiceName const& service);

/// The services of a database, without the built-in ones.
std::vector<ServiceName const*> user_services(Database const& database);

}  // namespace ssbroute::diagnosis

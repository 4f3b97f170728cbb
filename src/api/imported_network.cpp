#include "api/imported_network.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "import/catalog/servers.hpp"
#include "model/ascii.hpp"

namespace ssbroute::api {
namespace {

constexpr std::string_view usual_port = "4022";
constexpr std::string_view scheme = "tcp://";

// The parts of a well-formed address.
struct HostAndPort {
    std::string host;
    std::string port;
};
std::optional<HostAndPort> host_and_port(Address const& address) {
    if (!address.is_network() || !address.is_well_formed()) return std::nullopt;
    auto const text = address.canonical().substr(scheme.size());
    auto const colon = text.rfind(':');
    return HostAndPort{text.substr(0, colon), text.substr(colon + 1)};
}

std::string_view first_label(std::string_view host) { return host.substr(0, host.find('.')); }

// `SERVER\INSTANCE` and `SERVER,PORT` name the computer first.
std::string host_of(std::string const& server) { return server.substr(0, server.find_first_of("\\,")); }

class Servers {
public:
    explicit Servers(formats::Import const& import) {
        for (auto const& one : import.instances) {
            servers_.push_back({one.name, one.instance, {}, ""});
            for (auto const& assumption : one.background.assumptions)
                if (assumption.unknown == Unknown::port)
                    assumed_.push_back(one.name + ": " + assumption.sentence);
        }
    }

    void add_own_names() {
        for (auto& server : servers_) {
            auto const given = server.instance.addresses();
            server.addresses.assign(given.begin(), given.end());
            for (auto const& address : given)
                if (auto const found = host_and_port(address); found && server.port.empty())
                    server.port = found->port;
            if (server.port.empty()) {
                server.port = usual_port;
                assumed_.push_back(
                    fmt::format("{}: the port of its Service Broker endpoint is not given, {} is assumed",
                                server.name, usual_port));
            }
            for (std::string const host : {"localhost", "127.0.0.1", "[::1]"}) add(server, host);
        }
        for (auto& server : servers_)
            if (auto const host = host_of(server.name); !formats::is_this_computer(host)) add(server, host);
    }

    std::optional<Error> add(OtherName const& other) {
        auto const server = std::find_if(servers_.begin(), servers_.end(), [&](Server const& one) {
            return ascii::equal_without_case(one.name, other.server);
        });
        if (server == servers_.end())
            return Error{other.host + "=" + other.server,
                         "expected the name of a server whose files are given"};
        add(*server, other.host);
        return std::nullopt;
    }

    // Where each route leads: to a server that has the address, to the one of the same short name, elsewhere.
    void follow_routes() {
        for (auto const& server : servers_)
            for (auto const& database : server.instance.databases())
                for (auto const* route : database.routes.as_given()) {
                    follow(route->address, {route->address, server.name, database.name, route->name});
                    if (auto const& mirror = route->mirror_address)
                        follow(*mirror, {*mirror, server.name, database.name, route->name});
                }
    }

    Expected<ImportedNetwork> take() {
        ImportedNetwork network{{}, std::move(assumed_), std::move(elsewhere_)};
        for (auto& server : servers_) {
            InstanceParts parts;
            parts.message_forwarding = server.instance.message_forwarding();
            parts.addresses = std::move(server.addresses);
            auto const requests = server.instance.pending_route_requests();
            parts.pending_route_requests.assign(requests.begin(), requests.end());
            auto const databases = server.instance.databases();
            parts.databases.assign(databases.begin(), databases.end());
            auto instance = Instance::create(std::move(parts));
            if (!instance) return tl::unexpected(std::move(instance.error()));
            network.instances.push_back({std::move(server.name), std::move(*instance)});
        }
        return network;
    }

private:
    struct Server {
        std::string name;
        Instance instance;
        std::vector<Address> addresses;
        std::string port;
    };

    static bool has(Server const& server, Address const& address) {
        return std::find(server.addresses.begin(), server.addresses.end(), address) != server.addresses.end();
    }

    // Two instances on one computer have the same name, and a port each.
    void add(Server& server, std::string const& host) {
        Address address(fmt::format("TCP://{}:{}", host, server.port));
        if (!address.is_well_formed() || has(server, address)) return;
        bool const is_taken = !delivery::is_loopback(address) &&
                              std::any_of(servers_.begin(), servers_.end(),
                                          [&](Server const& other) { return has(other, address); });
        if (is_taken)
            assumed_.push_back(
                fmt::format("{}: {} is the address of another server; the port of its endpoint "
                            "would tell them apart",
                            server.name, address.text()));
        else
            server.addresses.push_back(std::move(address));
    }

    void follow(Address const& address, AddressElsewhere place) {
        auto const wanted = host_and_port(address);
        if (!wanted || delivery::is_loopback(address)) return;
        if (!followed_.insert(address).second) return;
        if (std::any_of(servers_.begin(), servers_.end(),
                        [&](Server const& one) { return has(one, address); }))
            return;
        std::vector<Server*> alike;
        for (auto& server : servers_)
            if (server.port == wanted->port && is_short_for(host_of(server.name), wanted->host))
                alike.push_back(&server);
        if (alike.size() != 1) {
            elsewhere_.push_back(std::move(place));
            return;
        }
        assumed_.push_back(fmt::format("{} is taken for the server {}", wanted->host, alike.front()->name));
        alike.front()->addresses.push_back(address);
    }

    // `store` and `store.example.com`, either way round. Numbers of the Internet protocol have no short form.
    static bool is_short_for(std::string const& one, std::string const& other) {
        bool const is_number = other.find_first_not_of("0123456789.") == std::string::npos;
        bool const one_is_short = one.find('.') == std::string::npos || other.find('.') == std::string::npos;
        return !is_number && one_is_short && ascii::equal_without_case(first_label(one), first_label(other));
    }

    std::vector<Server> servers_;
    std::vector<std::string> assumed_;
    std::vector<AddressElsewhere> elsewhere_;
    std::set<Address> followed_;
};

}  // namespace

Expected<ImportedNetwork> network_of(formats::Import const& import,
                                     std::vector<OtherName> const& other_names) {
    Servers servers(import);
    servers.add_own_names();
    for (auto const& other : other_names)
        if (auto fault = servers.add(other)) return tl::unexpected(std::move(*fault));
    servers.follow_routes();
    return servers.take();
}

}  // namespace ssbroute::api

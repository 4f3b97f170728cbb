#include "diagnosis/checks/address_repair.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <fmt/format.h>
#include <string>
#include <string_view>

#include "diagnosis/checks/similar_names.hpp"
#include "diagnosis/fixes/change.hpp"
#include "model/ascii.hpp"

namespace ssbroute::diagnosis {
namespace {

// Where the Database Engine listens to its clients.
constexpr int port_of_clients = 1433;

struct HostAndPort {
    std::string host = {};
    bool names_a_port = false;
    std::optional<int> port = std::nullopt;
};

bool is_of_a_host(char c) {
    return (c >= '0' && c <= '9') || (ascii::lower(c) >= 'a' && ascii::lower(c) <= 'z') || c == '.' ||
           c == '-' || c == '_';
}

std::string_view trimmed(std::string_view text) {
    constexpr std::string_view blanks = " \t\r\n";
    auto const first = text.find_first_not_of(blanks);
    if (first == std::string_view::npos) return "";
    return text.substr(first, text.find_last_not_of(blanks) - first + 1);
}

// How many characters at the beginning are such.
template <typename Is>
std::size_t length_of(std::string_view text, Is const& is_such) {
    return static_cast<std::size_t>(std::find_if_not(text.begin(), text.end(), is_such) - text.begin());
}

// What people write for TCP://host:port: without scheme, with another one, `tcp:host,port` as for clients,
// with the name of an instance behind the host.
HostAndPort host_and_port(std::string_view text) {
    auto rest = trimmed(text);
    auto const is_slash = [](char c) { return c == '/' || c == '\\'; };
    auto const colon = rest.find(':');
    bool const has_scheme =
        colon != std::string_view::npos && ((colon + 1 < rest.size() && is_slash(rest[colon + 1])) ||
                                            ascii::equal_without_case(rest.substr(0, colon), "tcp"));
    if (has_scheme) rest.remove_prefix(colon + 1);
    rest.remove_prefix(length_of(rest, is_slash));

    auto const end = rest.starts_with('[') ? rest.find(']') + 1 : length_of(rest, is_of_a_host);
    HostAndPort found{std::string(rest.substr(0, end))};
    rest.remove_prefix(end);
    auto const separator = rest.find_last_of(":,;");
    if (separator == std::string_view::npos) return found;
    found.names_a_port = true;
    rest = trimmed(rest.substr(separator + 1));
    int port = 0;
    std::from_chars(rest.data(), rest.data() + rest.size(), port);
    if (port > 0 && port <= 65535) found.port = port;
    return found;
}

Address address_of(HostAndPort const& place) {
    auto const host = place.host.empty() ? std::string(unknown_server) : place.host;
    return Address(fmt::format("TCP://{}:{}", host, place.port.value_or(usual_port)));
}

// LOCAL and TRANSPORT with a blank or a typing error.
std::optional<Address> special_address(std::string_view text) {
    auto const word = ascii::lower(trimmed(text));
    for (std::string_view const special : {"LOCAL", "TRANSPORT"})
        if (word == ascii::lower(special) || differ_by_typing(word, ascii::lower(special)))
            return Address(std::string(special));
    return std::nullopt;
}

bool is_for_others(std::string_view host) {
    constexpr std::array<std::string_view, 3> only_here = {"localhost", "127.0.0.1", "[::1]"};
    return std::find(only_here.begin(), only_here.end(), ascii::lower(host)) == only_here.end();
}

// The address at which a server with this host listens, if none listens at the port.
std::optional<AddressRepair> other_port(HostAndPort const& place, Address const& address,
                                        std::span<NamedInstance const> servers) {
    for (auto const& server : servers)
        for (auto const& own : server.instance.addresses()) {
            bool const is_this_host = is_for_others(place.host) &&
                                      ascii::equal_without_case(host_and_port(own.text()).host, place.host);
            if (is_this_host && !server.instance.is_own_address(address))
                return AddressRepair{
                    own, fmt::format("has another port than Service Broker on {}, which has {}", place.host,
                                     *host_and_port(own.text()).port)};
        }
    return std::nullopt;
}

}  // namespace

std::optional<AddressRepair> repaired(Address const& address, std::span<NamedInstance const> servers) {
    if (!address.is_network()) return std::nullopt;
    // Service Broker knows no names of instances.
    bool const names_an_instance = address.text().find('\\') != std::string::npos;
    if (!address.is_well_formed() || names_an_instance) {
        if (auto special = special_address(address.text()))
            return AddressRepair{std::move(*special), "is misspelt"};
        auto const place = host_and_port(address.text());
        if (auto known = other_port(place, address, servers))
            return AddressRepair{std::move(known->address), "is not written as TCP://server:port"};
        return AddressRepair{address_of(place),
                             place.names_a_port ? "is not written as TCP://server:port" : "has no port"};
    }
    auto place = host_and_port(address.text());
    if (auto known = other_port(place, address, servers)) return known;
    if (place.port != port_of_clients) return std::nullopt;
    place.port = usual_port;
    return AddressRepair{
        address_of(place),
        fmt::format("has the port of SQL Server's clients; Service Broker has its own, mostly {}",
                    usual_port)};
}

std::optional<Address> address_for_others(Instance const& instance) {
    for (auto const& address : instance.addresses())
        if (is_for_others(host_and_port(address.text()).host)) return address;
    return std::nullopt;
}

}  // namespace ssbroute::diagnosis

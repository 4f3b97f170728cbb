#include "conformance/generation/conventions.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "conformance/generation/padding.hpp"
#include "conformance/generation/substitution.hpp"
#include "model/ascii.hpp"
#include "routing/route_definition.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::generation {
namespace {

constexpr std::string_view decimal_digits = "0123456789";
constexpr std::string_view tcp_scheme = "tcp://";

template <typename Values, typename Test>
bool has_any(Values const& values, Test const& test) {
    return std::any_of(values.begin(), values.end(), test);
}

bool consists_of(std::string_view text, std::string_view characters) {
    return !text.empty() && text.find_first_not_of(characters) == std::string_view::npos;
}

std::vector<std::string_view> split_at(std::string_view text, char separator) {
    std::vector<std::string_view> fields;
    for (auto end = text.find(separator); end != std::string_view::npos; end = text.find(separator)) {
        fields.push_back(text.substr(0, end));
        text.remove_prefix(end + 1);
    }
    fields.push_back(text);
    return fields;
}

// ---- invalid-route

// Example 3 has a mirrored route with a service name and no identifier.
std::vector<Refusal> refusals_beyond_example_3(Route const& route) {
    auto all = refusals(definition_of(route));
    if (route.remote_service_name)
        std::erase_if(all, [](Refusal const& one) { return one.rule == DefinitionRule::define_3; });
    return all;
}

bool is_invalid_route(Route const& route) { return !refusals_beyond_example_3(route).empty(); }

bool has_invalid_route(ScenarioParts const& parts) {
    return has_any(parts.databases, [](auto const& one) { return has_any(one.routes, is_invalid_route); });
}

// ---- identifier-notation

bool is_unusual_identifier(std::optional<BrokerIdentifier> const& identifier) {
    return identifier && (!identifier->is_guid() || identifier->text().starts_with('{'));
}

bool has_unusual_identifier(ScenarioParts const& parts) {
    std::vector identifiers = {&parts.message.to_broker_instance};
    for (auto const& database : parts.databases) {
        identifiers.push_back(&database.service_broker_guid);
        for (auto const& route : database.routes) identifiers.push_back(&route.broker_instance);
    }
    return has_any(identifiers, [](auto const* one) { return is_unusual_identifier(*one); });
}

// ---- address-notation

// If no group starts with a zero, the address has no shorter notation.
bool is_plain_ipv6(std::string_view text) {
    auto groups = split_at(text, ':');
    std::erase(groups, "");
    auto const gap = text.find("::");
    bool const is_complete =
        gap == std::string_view::npos ? groups.size() == 8 : groups.size() <= 6 && gap == text.rfind("::");
    return is_complete && !groups.empty() && !text.starts_with("::ffff:") &&
           std::all_of(groups.begin(), groups.end(), [](std::string_view group) {
               return consists_of(group, "0123456789abcdef") && group.size() <= 4 && group.front() != '0';
           });
}

bool is_octet(std::string_view text) {
    return consists_of(text, decimal_digits) && (text == "0" || text.front() != '0') &&
           (text.size() < 3 || (text.size() == 3 && text <= "255"));
}

// NetBIOS names can contain underscores.
bool is_host_label(std::string_view text) {
    return consists_of(text, "abcdefghijklmnopqrstuvwxyz0123456789-_") && text.size() <= 63;
}

// URL parsers read a host that ends in a number as an IPv4 address.
bool is_plain_host(std::string_view host) {
    if (host.starts_with('[')) return is_plain_ipv6(host.substr(1, host.size() - 2));
    auto const labels = split_at(host, '.');
    if (!consists_of(labels.back(), decimal_digits))
        return std::all_of(labels.begin(), labels.end(), is_host_label);
    return labels.size() == 4 && host != "0.0.0.0" && std::all_of(labels.begin(), labels.end(), is_octet);
}

// In lowercase. Both are empty unless the address is a valid network address.
struct Authority {
    std::string host;
    std::string port;

    explicit Authority(Address const& address) {
        if (!address.is_network() || !address.is_well_formed()) return;
        auto const text = address.canonical().substr(tcp_scheme.size());
        host = text.substr(0, text.rfind(':'));
        port = text.substr(host.size() + 1);
    }

    [[nodiscard]] bool is_loopback() const {
        return host == "localhost" || host == "[::1]" || host.starts_with("127.");
    }
};

bool is_unusual_network_address(Address const& address) {
    auto text = ascii::lower(address.text());
    if (text.ends_with('/')) text.pop_back();
    return text != address.canonical() || !is_plain_host(Authority(address).host);
}

bool is_unusual_address(Address const& address) {
    return address.is_network() ? is_unusual_network_address(address) : address.text() != address.canonical();
}

// A lenient parser may find an address where TRANSPORT-1 finds none, but no TCP port is above 65535.
bool is_nearly_an_address(std::string const& service) {
    auto const text = ascii::lower(service.substr(std::min(service.find_first_not_of(' '), service.size())));
    if (!text.starts_with("tcp:") || Address::that_begins(service)) return false;
    auto const port =
        split_at(std::string_view(text).substr(0, text.find('/', tcp_scheme.size())), ':').back();
    bool const is_too_high = consists_of(port, decimal_digits) && port.front() != '0' &&
                             (port.size() > 5 || (port.size() == 5 && port > "65535"));
    return !is_too_high;
}

// Whether a loopback address could be another name for the instance, or for another next hop.
bool is_loopback_alias(Address const& hop, std::vector<Address> const& hops,
                       std::vector<Address> const& own) {
    Authority const authority(hop);
    auto const shares_port = [&](Address const& other) {
        return other != hop && Authority(other).port == authority.port;
    };
    return authority.is_loopback() && (has_any(own, shares_port) || has_any(hops, [&](Address const& other) {
                                           return shares_port(other) && Authority(other).is_loopback();
                                       }));
}

bool has_unusual_address(ScenarioParts const& parts) {
    std::vector<Address> hops;
    for (auto const& database : parts.databases)
        for (auto const& route : database.routes) {
            hops.push_back(route.address);
            if (route.mirror_address) hops.push_back(*route.mirror_address);
        }
    if (has_any(hops, [](Address const& hop) { return hop.is_transport(); })) {
        auto const& service = parts.message.to_service_name.text();
        if (is_nearly_an_address(service)) return true;
        if (auto const named = Address::that_begins(service)) hops.push_back(*named);
    }
    return has_any(parts.addresses, is_unusual_network_address) || has_any(hops, [&](Address const& hop) {
               return is_unusual_address(hop) || is_loopback_alias(hop, hops, parts.addresses);
           });
}

// ---- time-precision and time-notation

std::string_view fraction_of(std::string_view time) {
    if (time.find('.') == std::string_view::npos) return {};
    time.remove_prefix(time.find('.') + 1);
    return time.substr(0, time.find_first_not_of(decimal_digits));
}

// datetime starts in 1753, and its milliseconds end in 0, 3 or 7.
bool exceeds_datetime(UtcTime time) {
    auto const text = time.text();
    auto const fraction = fraction_of(text);
    return text < "1753" || (fraction.size() > 2 && fraction.substr(2) != "3" && fraction.substr(2) != "7");
}

// `is_unusual` gets each time, and its spelling in the request.
template <typename Test>
bool has_time(ScenarioParts const& parts, Test const& is_unusual) {
    std::vector times = {parts.now, parts.message.conversation_begun_at};
    for (auto const& database : parts.databases)
        for (auto const& route : database.routes) times.push_back(route.lifetime);
    return has_any(times, [&](auto const& time) {
        if (!time) return false;
        auto const found = parts.time_spellings.find(*time);
        auto const spelling = found == parts.time_spellings.end() ? time->text() : found->second;
        return is_unusual(*time, spelling);
    });
}

bool has_time_beyond_datetime(ScenarioParts const& parts) {
    return has_time(parts, [](UtcTime time, std::string const&) { return exceeds_datetime(time); });
}

bool has_unusual_time_notation(ScenarioParts const& parts) {
    return has_time(parts, [&](UtcTime time, std::string const& spelling) {
        return parts.time_spellings.contains(time) &&
               (spelling.find_first_of("tz") != std::string::npos || fraction_of(spelling).size() > 7);
    });
}

// ---- name-length

bool has_name_of_invalid_length(ScenarioParts const& parts) {
    bool found = false;
    auto const check = [&](std::string const& name, std::size_t limit = 128) {
        found = found || name.empty() || utf_16_length(name) > limit;
    };
    check(parts.message.to_service_name.text(), 256);
    for (auto const& service : parts.pending_route_requests) check(service.text(), 256);
    for (auto const& database : parts.databases) {
        check(database.name);
        for (auto const& service : database.services) check(service.text());
        for (auto const& route : database.routes) check(route.name);
    }
    return found;
}

// ---- name-collation

template <typename Named>
bool has_collated_name_in(std::vector<Named> const& objects) {
    auto const is_combining_accent = [](char32_t letter) { return letter >= 0x300 && letter <= 0x36F; };
    std::set<std::string> folded;
    for (auto const& one : objects)
        if (one.name.ends_with(' ') || has_any(letters_of(one.name), is_combining_accent) ||
            !folded.insert(ascii::lower(one.name)).second)
            return true;
    return false;
}

bool has_collated_name(ScenarioParts const& parts) {
    return has_collated_name_in(parts.databases) ||
           has_any(parts.databases, [](auto const& one) { return has_collated_name_in(one.routes); });
}

// ---- Avoiding the conventions

// Keeps the letter case of a network address.
void make_plain(Address& address) {
    if (!is_unusual_address(address)) return;
    Authority const authority(address);
    if (!address.is_network())
        address = Address(address.canonical());
    else if (is_plain_host(authority.host))
        address = Address(address.text().substr(0, tcp_scheme.size() + authority.host.size()) + ":" +
                          authority.port + "/");
    else
        address = Address("TCP://plain:4022");
}

void make_plain(Route& route) {
    make_plain(route.address);
    if (route.mirror_address) make_plain(*route.mirror_address);
    if (is_invalid_route(route)) route.mirror_address.reset();
    if (is_invalid_route(route)) route.broker_instance.reset();
    if (is_invalid_route(route)) route.remote_service_name.reset();
}

}  // namespace

std::string_view convention_of(ScenarioParts const& parts) {
    using Test = bool (*)(ScenarioParts const&);
    constexpr std::array<std::pair<std::string_view, Test>, 7> tests = {
        {{"invalid-route", has_invalid_route},
         {"identifier-notation", has_unusual_identifier},
         {"address-notation", has_unusual_address},
         {"time-precision", has_time_beyond_datetime},
         {"time-notation", has_unusual_time_notation},
         {"name-length", has_name_of_invalid_length},
         {"name-collation", has_collated_name}}};
    for (auto const& [convention, is_needed_by] : tests)
        if (is_needed_by(parts)) return convention;
    return {};
}

std::string_view convention_of(delivery::Timeline const& timeline) {
    for (auto const& setup : timeline.instances()) {
        auto const scenario =
            Scenario::create(setup.instance, {.to_service_name = ServiceName("Any")}, noon());
        if (auto const convention = convention_of(ScenarioParts::of(scenario.value())); !convention.empty())
            return convention;
    }
    return {};
}

void avoid_conventions(ScenarioParts& parts) {
    for_each_identifier(parts, [](BrokerIdentifier& identifier) {
        if (!is_unusual_identifier(identifier)) return;
        auto const& text = identifier.text();
        identifier =
            identifier.is_guid() ? BrokerIdentifier(text.substr(1, text.size() - 2)) : numbered_guid(0);
    });
    std::erase_if(parts.addresses, [](Address const& address) { return !address.is_network(); });
    for (auto& address : parts.addresses) make_plain(address);
    for (auto& database : parts.databases)
        for (auto& route : database.routes) make_plain(route);
}

}  // namespace ssbroute::generation

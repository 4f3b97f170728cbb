#include "diagnosis/model/host_and_port.hpp"

#include <algorithm>
#include <fmt/format.h>

#include "model/ascii.hpp"
#include "text/whole_number.hpp"

namespace ssbroute::diagnosis {
namespace {

std::string_view after_any_of(std::string_view text, std::string_view characters) {
    return text.substr(std::min(text.find_first_not_of(characters), text.size()));
}

std::string_view after_scheme(std::string_view text) {
    auto const colon = text.find(':');
    if (colon == std::string_view::npos) return text;
    auto const rest = text.substr(colon + 1);
    bool const has_scheme = rest.starts_with('/') || rest.starts_with('\\') ||
                            ascii::equal_without_case(text.substr(0, colon), "tcp");
    return has_scheme ? after_any_of(rest, "/\\") : text;
}

}  // namespace

HostAndPort host_and_port(std::string_view text) {
    auto rest = after_scheme(after_any_of(text, " \t\r\n"));
    auto const end = rest.starts_with('[') ? rest.find(']') + 1 : rest.find_first_of(":,;/\\( \t\r\n");
    HostAndPort found{std::string(rest.substr(0, end))};
    auto const separator = rest.find_first_of(":,;", found.host.size());
    if (separator == std::string_view::npos) return found;
    rest = after_any_of(rest.substr(separator + 1), " ");
    found.port = parse_port(rest.substr(0, rest.find_first_not_of("0123456789")));
    return found;
}

Address tcp_address(std::string_view host, int port) {
    return Address(fmt::format("TCP://{}:{}", host, port));
}

bool is_loopback_host(std::string_view host) {
    auto const is_host = [&](std::string_view name) { return ascii::equal_without_case(host, name); };
    return std::any_of(loopback_hosts.begin(), loopback_hosts.end(), is_host) || is_host(".") ||
           is_host("(local)") || is_host("::1");
}

}  // namespace ssbroute::diagnosis

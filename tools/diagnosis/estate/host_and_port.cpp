#include "diagnosis/estate/host_and_port.hpp"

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
    return ascii::equal_without_case(host, "localhost") || host == "127.0.0.1" || host == "[::1]" ||
           host == ".";
}

std::string_view first_label(std::string_view host) {
    bool const is_numeric =
        host.starts_with('[') || host.find_first_not_of("0123456789.") == std::string_view::npos;
    return is_numeric ? host : host.substr(0, host.find('.'));
}

std::vector<std::size_t> matching_server_names(std::vector<std::string_view> const& names,
                                               std::string_view name) {
    auto const without_domain = [](std::string_view server) {
        auto const host = server.substr(0, server.find_first_of("\\,"));
        return std::string(first_label(host)).append(server.substr(host.size()));
    };
    std::vector<std::size_t> equal;
    std::vector<std::size_t> in_other_form;
    for (std::size_t index = 0; index < names.size(); ++index) {
        if (ascii::equal_without_case(names[index], name))
            equal.push_back(index);
        else if (ascii::equal_without_case(without_domain(names[index]), name) ||
                 ascii::equal_without_case(names[index], without_domain(name)))
            in_other_form.push_back(index);
    }
    return equal.empty() ? in_other_form : equal;
}

}  // namespace ssbroute::diagnosis

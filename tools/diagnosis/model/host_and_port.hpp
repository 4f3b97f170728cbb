// Host names and ports, as people write them.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "model/address.hpp"

namespace ssbroute::diagnosis {

inline constexpr int usual_broker_port = 4022;
inline constexpr int database_engine_port = 1433;
inline constexpr std::array<std::string_view, 3> loopback_hosts = {"localhost", "127.0.0.1", "[::1]"};

struct HostAndPort {
    std::string host = {};
    std::optional<int> port = {};
};

/// Reads `TCP://host:port`, `host:port`, `tcp:host,port`, `HOST\INSTANCE` and similar forms.
HostAndPort host_and_port(std::string_view text);

Address tcp_address(std::string_view host, int port);

/// One of `loopback_hosts`, or a form that only clients accept: `.`, `(local)` or `::1`.
bool is_loopback_host(std::string_view host);

}  // namespace ssbroute::diagnosis

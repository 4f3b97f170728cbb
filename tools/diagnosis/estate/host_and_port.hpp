// Host names and ports, as people write them.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "model/address.hpp"

namespace ssbroute::diagnosis {

inline constexpr int usual_broker_port = 4022;
inline constexpr int database_engine_port = 1433;

struct HostAndPort {
    std::string host = {};
    std::optional<int> port = {};
};

/// Reads `TCP://host:port`, `host:port`, `tcp:host,port`, `HOST\INSTANCE` and similar forms.
HostAndPort host_and_port(std::string_view text);

Address tcp_address(std::string_view host, int port);

bool is_loopback_host(std::string_view host);

}  // namespace ssbroute::diagnosis

// Host names and ports, as people write them.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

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

/// `sql01` of `sql01.example.com`. An IP address is returned whole.
std::string_view first_label(std::string_view host);

/// The server names that `name` refers to, ignoring case. If none is equal to it, a short host name matches a
/// fully qualified one, provided that the instance is the same. Returns indexes.
std::vector<std::size_t> matching_server_names(std::vector<std::string_view> const& names,
                                               std::string_view name);

}  // namespace ssbroute::diagnosis

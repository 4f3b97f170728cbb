// Deciding whether two files describe the same server.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace ssbroute::formats {

struct ServerIdentity {
    std::string host;
    /// `\INSTANCE` or `,PORT`, and empty for the default instance. Unset if only the machine is known.
    std::optional<std::string> instance = {};
    /// The port of the Service Broker endpoint, which tells apart two instances whose names are unknown.
    std::optional<int> broker_port = {};

    /// Parses `[tcp:]HOST[\INSTANCE][,PORT]`.
    static ServerIdentity parse(std::string_view name);

    /// The host in lower case and without its domain. Identities that match have the same key.
    [[nodiscard]] std::string key() const;
    /// Whether nothing tells the two apart. A short host name matches a fully qualified one.
    [[nodiscard]] bool matches(ServerIdentity const& other) const;
};

}  // namespace ssbroute::formats

#include "diagnosis/import/exports/server_identity.hpp"

#include <algorithm>

#include "model/ascii.hpp"

namespace ssbroute::formats {

ServerIdentity ServerIdentity::parse(std::string_view name) {
    constexpr std::string_view protocol = "tcp:";
    if (ascii::lower(name).starts_with(protocol)) name.remove_prefix(protocol.size());
    auto const end = std::min(name.find_first_of("\\,"), name.size());
    auto suffix = ascii::lower(name.substr(end, name.find(',', end + 1) - end));
    if (suffix == "\\mssqlserver" || suffix == ",1433") suffix.clear();
    return {std::string(name.substr(0, end)), suffix};
}

std::string ServerIdentity::key() const {
    bool const is_ip_address = host.find_first_not_of("0123456789.") == std::string::npos;
    return ascii::lower(is_ip_address ? host : host.substr(0, host.find('.')));
}

bool ServerIdentity::matches(ServerIdentity const& other) const {
    bool const is_same_host = ascii::equal_without_case(host, other.host) ||
                              ascii::equal_without_case(key(), other.host) ||
                              ascii::equal_without_case(host, other.key());
    if (!is_same_host) return false;
    if (instance && other.instance) return instance == other.instance;
    return !broker_port || !other.broker_port || broker_port == other.broker_port;
}

}  // namespace ssbroute::formats

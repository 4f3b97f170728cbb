// The domains in which the input places each host.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>

#include "model/route.hpp"

namespace ssbroute {

class HostDomains {
public:
    /// Ignores a short name and an IP address.
    void add(std::string_view host);
    /// Adds the hosts of the route's address and mirror address.
    void add(Route const& route);
    void add(HostDomains const& other);

    /// The qualified names that begin like this short or qualified one, in lowercase.
    [[nodiscard]] std::set<std::string> const& names_of(std::string_view host) const;
    [[nodiscard]] bool has_several(std::string_view host) const { return names_of(host).size() > 1; }

    friend bool operator==(HostDomains const&, HostDomains const&) = default;

private:
    std::map<std::string, std::set<std::string>> names_;  // by first label
};

}  // namespace ssbroute

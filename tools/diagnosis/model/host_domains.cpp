#include "diagnosis/model/host_domains.hpp"

#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/model/server_identity.hpp"
#include "model/ascii.hpp"

namespace ssbroute {

void HostDomains::add(std::string_view host) {
    if (auto const label = first_label(host); label != host)
        names_[ascii::lower(label)].insert(ascii::lower(host));
}

void HostDomains::add(Route const& route) {
    add(diagnosis::host_and_port(route.address.text()).host);
    if (route.mirror_address) add(diagnosis::host_and_port(route.mirror_address->text()).host);
}

void HostDomains::add(HostDomains const& other) {
    for (auto const& [label, names] : other.names_) names_[label].insert(names.begin(), names.end());
}

std::set<std::string> const& HostDomains::names_of(std::string_view host) const {
    static std::set<std::string> const none;
    auto const found = names_.find(ascii::lower(first_label(host)));
    return found == names_.end() ? none : found->second;
}

}  // namespace ssbroute

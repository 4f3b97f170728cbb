#include "diagnosis/model/host_domains.hpp"

#include "diagnosis/model/server_identity.hpp"
#include "model/ascii.hpp"

namespace ssbroute {

void HostDomains::add(std::string_view host) {
    if (auto const label = first_label(host); label != host)
        names_[ascii::lower(label)].insert(ascii::lower(host));
}

void HostDomains::add(Route const& route) {
    auto const add_host_of = [&](std::string_view address) {
        auto const slashes = address.find("//");
        if (slashes == std::string_view::npos) return;
        address.remove_prefix(slashes + 2);
        add(address.substr(0, address.find(':')));
    };
    add_host_of(route.address.text());
    if (route.mirror_address) add_host_of(route.mirror_address->text());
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

#include "diagnosis/estate/listeners.hpp"

#include <vector>

#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/model/server_identity.hpp"

namespace ssbroute::diagnosis {
namespace {

bool is_dns_name(std::string_view host) {
    return host.find_first_not_of("0123456789.") != std::string_view::npos &&
           host.find(':') == std::string_view::npos;
}

}  // namespace

std::string listener_of(Server const& server, std::string_view database) {
    auto const& facts = server.background.facts;
    auto const& own = server.facts(database);
    if (!is_known_to_be(own.role, ReplicaRole::primary) && !is_known_to_be(own.role, ReplicaRole::secondary))
        return {};
    std::vector<std::string> candidates;
    for (auto const& listener : facts.listeners)
        if (is_dns_name(listener) && group_of_listener(facts, listener) == own.group_id)
            candidates.push_back(listener);
    if (candidates.empty()) return {};
    bool const is_certain =
        !own.group_id.empty() ||
        (candidates.size() == 1 && role_behind(server, candidates.front()) != ListenerRole::unknown);
    return is_certain ? candidates.front() : std::string();
}

bool may_be_behind(Server const& server, std::string_view database, std::string_view listener) {
    auto const& facts = server.facts(database);
    auto const group = group_of_listener(server.background.facts, first_label(listener));
    return facts.role && (group.empty() || facts.group_id == group);
}

}  // namespace ssbroute::diagnosis

#include "diagnosis/model/listener_role.hpp"

#include "model/ascii.hpp"

namespace ssbroute::diagnosis {

std::string_view group_of_listener(ServerFacts const& facts, std::string_view listener) {
    for (auto const& [name, group] : facts.listener_groups)
        if (ascii::equal_without_case(name, listener)) return group;
    return {};
}

ListenerRole role_behind(ServerFacts const& server, std::string_view listener) {
    auto const group = group_of_listener(server, listener);
    bool is_primary = false;
    bool is_secondary = false;
    for (auto const& [name, facts] : server.databases) {
        if (!group.empty() && facts.group_id != group) continue;
        is_primary = is_primary || is_known_to_be(facts.role, ReplicaRole::primary);
        is_secondary = is_secondary || is_known_to_be(facts.role, ReplicaRole::secondary) ||
                       is_known_to_be(facts.role, ReplicaRole::resolving);
    }
    if (is_primary != is_secondary) return is_primary ? ListenerRole::primary : ListenerRole::secondary;
    return is_primary || !group.empty() ? ListenerRole::unknown : ListenerRole::none;
}

}  // namespace ssbroute::diagnosis

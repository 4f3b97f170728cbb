#include "diagnosis/diff/changes.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <utility>

namespace ssbroute::diagnosis {
namespace {

enum class IdentifierChange : std::uint8_t { kept, disabled_in_both, added, removed, moved };

IdentifierChange change_of(Database const* before, Database const* after) {
    if (before == nullptr)
        return after == nullptr ? IdentifierChange::disabled_in_both : IdentifierChange::added;
    if (after == nullptr) return IdentifierChange::removed;
    return before->name == after->name ? IdentifierChange::kept : IdentifierChange::moved;
}

}  // namespace

Changes::Changes(Instance first, Instance second) : first_(std::move(first)), second_(std::move(second)) {
    std::map<IdentifierChange, std::set<BrokerIdentifier>> groups;
    for (auto const* instance : {&first_, &second_})
        for (auto const& database : instance->databases())
            if (auto const& guid = database.service_broker_guid)
                groups[change_of(first_.database_with_identifier(*guid),
                                 second_.database_with_identifier(*guid))]
                    .insert(*guid);
    for (auto const& [change, identifiers] : groups) {
        identifier_groups_.emplace_back(identifiers.begin(), identifiers.end());
        if (change != IdentifierChange::kept && change != IdentifierChange::disabled_in_both)
            affect_identifiers_ = true;
    }
}

bool Changes::affect_all_from(std::string_view database) const {
    auto const& before = *first_.database(database);
    auto const& after = *second_.database(database);
    return before.broker != after.broker || may_differ(before.routes.unnamed(), after.routes.unnamed()) ||
           affect_routes(database, dynamic_routing_service) ||
           first_.pending_route_requests().empty() != second_.pending_route_requests().empty();
}

bool Changes::affect_all_to(ServiceName const& service) const {
    auto const before = first_.databases_with_service(service);
    auto const after = second_.databases_with_service(service);
    auto const is_same = [](Database const* a, Database const* b) {
        return a->name == b->name && a->service_broker_guid == b->service_broker_guid;
    };
    return !std::equal(before.begin(), before.end(), after.begin(), after.end(), is_same) ||
           first_.is_route_request_pending(service) != second_.is_route_request_pending(service);
}

bool Changes::affect_routes(std::string_view database, std::string_view service) const {
    return may_differ(first_.database(database)->routes.named(service),
                      second_.database(database)->routes.named(service));
}

bool Changes::may_differ(RoutesOfOneName const& before, RoutesOfOneName const& after) const {
    auto const has_same_effect = [this](Route const& a, Route const& b) {
        return a.broker_instance == b.broker_instance && a.lifetime == b.lifetime && a.address == b.address &&
               a.mirror_address == b.mirror_address && !may_loop_back(a);
    };
    auto const old_routes = before.all();
    auto const new_routes = after.all();
    return !std::equal(old_routes.begin(), old_routes.end(), new_routes.begin(), new_routes.end(),
                       has_same_effect);
}

// A message that comes back (LOOP-1) also depends on msdb and on the endpoint.
bool Changes::may_loop_back(Route const& route) const {
    auto const leads_to = [&](Instance const& instance) {
        if (route.address.is_transport()) return !instance.addresses().empty();
        return instance.is_own_address(route.address) ||
               (route.mirror_address && instance.is_own_address(*route.mirror_address));
    };
    return leads_to(first_) || leads_to(second_);
}

}  // namespace ssbroute::diagnosis

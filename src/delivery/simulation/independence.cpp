#include "delivery/simulation/independence.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <optional>
#include <set>
#include <utility>

#include "delivery/timeline/message_index.hpp"

namespace ssbroute::delivery {
namespace {

// The services whose routes have state that conversations share.
class SharedServices {
public:
    void add(Route const& route) {
        bool const is_dynamic = route.remote_service_name == ServiceName(dynamic_routing_service);
        if (is_dynamic || (route.mirror_address && !route.remote_service_name)) all_ = true;
        if (route.mirror_address && route.remote_service_name) some_.insert(*route.remote_service_name);
    }
    void add_all() { all_ = true; }
    [[nodiscard]] bool contains(ServiceName const& service) const { return all_ || some_.contains(service); }

private:
    bool all_ = false;
    std::set<ServiceName> some_;
};

SharedServices shared_services(Timeline const& timeline) {
    SharedServices shared;
    for (auto const& setup : timeline.instances()) {
        if (!setup.instance.pending_route_requests().empty()) shared.add_all();
        for (auto const& database : setup.instance.databases())
            for (auto const* route : database.routes.as_given()) shared.add(*route);
    }
    for (auto const& event : timeline.events()) {
        if (auto const* created = std::get_if<RouteCreated>(&event.kind)) shared.add(created->route);
        if (auto const* altered = std::get_if<RouteAltered>(&event.kind)) shared.add(altered->route);
    }
    return shared;
}

}  // namespace

std::vector<std::vector<std::size_t>> independent_conversations(Timeline const& timeline) {
    auto const& conversations = timeline.conversations();
    auto const shared = shared_services(timeline);
    std::vector<std::size_t> parent(conversations.size());
    std::iota(parent.begin(), parent.end(), 0);
    auto const root = [&](std::size_t one) {
        while (parent[one] != one) one = parent[one] = parent[parent[one]];
        return one;
    };
    std::map<ServiceName, std::size_t> seen;
    for (std::size_t i = 0; i < conversations.size(); ++i)
        for (auto const* service : {&conversations[i].from_service_name, &conversations[i].to_service_name}) {
            if (!shared.contains(*service)) continue;
            auto const other = root(seen.emplace(*service, i).first->second);
            auto const own = root(i);
            parent[std::max(own, other)] = std::min(own, other);
        }
    std::map<std::size_t, std::vector<std::size_t>> groups;
    for (std::size_t i = 0; i < conversations.size(); ++i) groups[root(i)].push_back(i);
    std::vector<std::vector<std::size_t>> result;
    result.reserve(groups.size());
    for (auto& [number, group] : groups) result.push_back(std::move(group));
    return result;
}

std::vector<Timeline> split(Timeline const& timeline, std::vector<std::vector<std::size_t>> const& groups) {
    std::map<std::size_t, std::size_t> group_of;
    for (std::size_t group = 0; group < groups.size(); ++group)
        for (auto const conversation : groups[group]) group_of.emplace(conversation, group);
    MessageIndex const messages(timeline);
    std::vector<std::vector<std::size_t>> events(groups.size());
    for (std::size_t number = 0; number < timeline.events().size(); ++number) {
        auto const& kind = timeline.events()[number].kind;
        auto const* send = std::get_if<SendMessage>(&kind);
        if (auto const* acknowledge = std::get_if<Acknowledge>(&kind))
            send = &messages.send(messages.event(acknowledge->message).value());
        if (send == nullptr)
            for (auto& list : events) list.push_back(number);
        else if (auto const found = group_of.find(send->conversation); found != group_of.end())
            events[found->second].push_back(number);
    }
    std::vector<Timeline> result;
    result.reserve(groups.size());
    for (auto const& list : events) result.push_back(timeline.with_events(list));
    return result;
}

}  // namespace ssbroute::delivery

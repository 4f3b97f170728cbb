#include "diagnosis/trace/what_if.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "diagnosis/trace/network_part.hpp"
#include "diagnosis/trace/trace_route.hpp"

namespace ssbroute::delivery {
namespace {

using Link = std::pair<InstanceNumber, InstanceNumber>;

RouteTrace const* first_failure(Expected<RouteTraces> const& found) {
    if (!found) return nullptr;
    auto const failure =
        std::find_if_not(found->traces.begin(), found->traces.end(), std::mem_fn(&RouteTrace::arrives));
    return failure == found->traces.end() ? nullptr : &*failure;
}

// Empty if the search finished, and the conversation works on every path.
std::string why_unchecked(Expected<RouteTraces> const& found) {
    if (!found) return found.error().message;
    if (first_failure(found) != nullptr) return "it already fails";
    return found->end == Histories::End::complete ? "" : "it has too many paths";
}

Configuration const& configuration_at(Timeline const& timeline, UtcTime at) {
    auto const& events = timeline.events();
    return timeline.after(static_cast<std::size_t>(
        std::count_if(events.begin(), events.end(), [&](Event const& event) { return event.at <= at; })));
}

class Links {
public:
    Links(Timeline const& timeline, UtcTime at) : configuration_(configuration_at(timeline, at)) {
        for (InstanceNumber i = 0; i < timeline.instances().size(); ++i)
            instance_numbers_.emplace(timeline.instances()[i].name, i);
    }

    [[nodiscard]] std::set<Link> of(RouteTrace const& trace) const {
        std::set<Link> links;
        for (auto const* leg : {&trace.message, &trace.acknowledgement, &trace.reply})
            for (auto const& hop : leg->hops) {
                if (hop.kind != ObservationKind::send && hop.kind != ObservationKind::forward) continue;
                auto const from = instance_numbers_.at(hop.instance);
                auto const to = configuration_.reached(from, Address(hop.object));
                if (to && *to != from) links.insert(std::minmax(from, *to));
            }
        return links;
    }

    // The forwarder that holds a message that it cannot pass on, if any.
    [[nodiscard]] std::optional<InstanceNumber> holder(RouteTrace const& trace) const {
        for (auto const* leg : {&trace.message, &trace.reply}) {
            if (leg->arrival != Arrival::waiting || leg->hops.front().instance == leg->hops.back().instance)
                continue;
            return instance_numbers_.at(leg->hops.back().instance);
        }
        return std::nullopt;
    }

private:
    Configuration const& configuration_;
    std::map<std::string, InstanceNumber> instance_numbers_;
};

// Groups conversations that differ only in id and lifetime, because they take the same paths.
std::vector<std::vector<std::size_t>> equivalent_conversations(Timeline const& timeline) {
    std::map<std::tuple<Endpoint, ServiceName, ServiceName, std::string>, std::vector<std::size_t>> group;
    auto const& conversations = timeline.conversations();
    for (std::size_t i = 0; i < conversations.size(); ++i) {
        auto const& one = conversations[i];
        group[{one.initiator, one.from_service_name, one.to_service_name,
               one.to_broker_instance ? one.to_broker_instance->canonical() : ""}]
            .push_back(i);
    }
    std::vector<std::vector<std::size_t>> result;
    result.reserve(group.size());
    for (auto& [what, places] : group) result.push_back(std::move(places));
    return result;
}

}  // namespace

LinkFailures link_failures(Timeline const& timeline, UtcTime at, ProfileOverTime const& profile,
                           std::map<std::size_t, std::string> skipped) {
    Links const links(timeline, at);
    bool const is_initial =
        std::none_of(timeline.events().begin(), timeline.events().end(),
                     [&](Event const& event) { return event.at <= at && bears_on_network(event.kind); });
    LinkFailures result{{}, std::move(skipped)};
    std::map<Link, std::vector<StoppedConversation>> stopped;
    for (auto& group : equivalent_conversations(timeline)) {
        std::erase_if(group, [&](std::size_t one) { return result.unchecked.contains(one); });
        if (group.empty()) continue;
        auto const& conversation = timeline.conversations()[group.front()];
        auto const part = is_initial ? reachable_part(timeline, conversation) : std::nullopt;
        auto const number = [&](InstanceNumber in_whole) {
            return part ? part->numbers.at(in_whole) : in_whole;
        };
        auto const trace_with = [&](std::optional<LinkReach> const& failure) {
            return trace_route(part ? part->timeline : timeline,
                               part ? part->timeline.conversations().front() : conversation, at, profile,
                               failure);
        };
        auto const now = trace_with(std::nullopt);
        if (auto const reason = why_unchecked(now); !reason.empty()) {
            for (auto const one : group) result.unchecked.emplace(one, reason);
            continue;
        }
        std::set<Link> used;
        for (auto const& trace : now->traces) used.merge(links.of(trace));
        for (auto const& link : used) {
            auto const then = trace_with(LinkReach{number(link.first), number(link.second), Reach::down});
            if (auto const* lost = first_failure(then)) {
                for (auto const one : group) stopped[link].push_back({one, links.holder(*lost)});
            } else if (auto const reason = why_unchecked(then); !reason.empty()) {
                for (auto const one : group) result.unchecked.emplace(one, reason);
            } else {
                stopped.try_emplace(link);
            }
        }
    }
    for (auto& [link, list] : stopped) {
        std::sort(list.begin(), list.end(),
                  [](auto const& a, auto const& b) { return a.conversation < b.conversation; });
        result.links.push_back({link.first, link.second, std::move(list)});
    }
    return result;
}

}  // namespace ssbroute::delivery

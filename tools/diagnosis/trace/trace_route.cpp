#include "diagnosis/trace/trace_route.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>
#include <set>
#include <string_view>
#include <utility>

#include "delivery/timeline/path_arbiter.hpp"

namespace ssbroute::delivery {
namespace {

std::string const message_id = "message";
std::string const reply_id = "reply";

bool goes_on(ObservationKind kind) {
    return kind == ObservationKind::send || kind == ObservationKind::forward;
}

// The first hop that took the message to an instance where it had been.
std::optional<std::size_t> first_return(History const& hops) {
    std::set<std::string_view> visited;
    auto const found =
        std::adjacent_find(hops.begin(), hops.end(), [&](Observation const& hop, Observation const& next) {
            visited.insert(hop.instance);
            return goes_on(hop.kind) && visited.contains(next.instance);
        });
    if (found == hops.end()) return std::nullopt;
    return static_cast<std::size_t>(found - hops.begin());
}

Arrival arrival_of(ObservationKind last) {
    switch (last) {
        case ObservationKind::deliver:
        case ObservationKind::duplicate:
        case ObservationKind::pin:
        case ObservationKind::acknowledge: return Arrival::delivered;
        case ObservationKind::discard:
        case ObservationKind::go_round: return Arrival::looping;
        case ObservationKind::drop:
        case ObservationKind::stray:
        case ObservationKind::refuse:
        case ObservationKind::ignore:
        case ObservationKind::error:
        case ObservationKind::expire: return Arrival::dropped;
        default: return Arrival::waiting;
    }
}

Leg leg_of(History const& history, std::string const& message, Part part) {
    Leg leg;
    std::copy_if(history.begin(), history.end(), std::back_inserter(leg.hops),
                 [&](Observation const& one) { return one.message == message && one.part == part; });
    if (leg.hops.empty()) return leg;
    leg.arrival = arrival_of(leg.hops.back().kind);
    if (leg.arrival == Arrival::delivered) return leg;
    auto const loop = leg.arrival == Arrival::looping ? first_return(leg.hops) : std::nullopt;
    if (leg.arrival == Arrival::looping && !loop) leg.arrival = Arrival::dropped;
    leg.to_blame = loop.value_or(leg.hops.size() - 1);
    return leg;
}

// Under identified-database-without-service=deliver, a database without the service can get the message.
void check_target_service(Timeline const& probe, RouteTrace& trace) {
    auto const& service = probe.conversations().front().to_service_name;
    for (auto& hop : trace.message.hops)
        for (InstanceNumber i = 0; i < probe.instances().size(); ++i) {
            if (hop.kind != ObservationKind::deliver || hop.instance != probe.instances()[i].name) continue;
            auto const& network = probe.after(probe.events().size());
            if (!network.database({i, hop.object}) || network.lists_service({i, hop.object}, service))
                continue;
            hop.reason = fmt::format("database {} has no service '{}', so nothing replies", hop.object,
                                     service.text());
            trace.reply = {};
        }
}

}  // namespace

Expected<RouteTraces> trace_route(Timeline const& timeline, Conversation conversation, UtcTime at,
                                  ProfileOverTime const& profile, std::optional<LinkReach> const& failure) {
    // One way there and one back: nothing is tried again, for that would be later than the last event.
    TimelineParts parts{timeline.start(), timeline.parameters(), timeline.instances()};
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    parts.conversations.push_back(std::move(conversation));
    for (auto const& event : timeline.events())
        if (event.at <= at && bears_on_network(event.kind)) parts.events.push_back(event);
    if (failure) parts.events.push_back({at, *failure});
    parts.events.push_back({at, SendMessage{message_id, 0}});
    parts.events.push_back({at, SendMessage{reply_id, 0, SentBy::target}});
    auto probe = Timeline::create(std::move(parts));
    if (!probe) return tl::unexpected(std::move(probe.error()));

    auto const found = explore(*probe, profile, {}, Statuses::explained);
    if (found.end == Histories::End::too_many_ways) return tl::unexpected(Error{"", too_many_ways_text()});
    RouteTraces result{{}, found.end};
    for (auto const& history : found.histories)
        result.traces.push_back({leg_of(history, message_id, Part::message),
                                 leg_of(history, message_id, Part::acknowledgement),
                                 leg_of(history, reply_id, Part::message)});
    for (auto& trace : result.traces) check_target_service(*probe, trace);
    return result;
}

}  // namespace ssbroute::delivery

#include "api/whole_way.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

#include "api/imported_messages.hpp"
#include "delivery/simulation/trace_route.hpp"
#include "diagnosis/checks/checks.hpp"

namespace ssbroute::api {
namespace {

using delivery::Leg;
using delivery::ObservationKind;

std::size_t place_of(formats::Import const& import, std::string const& server) {
    auto const found = std::find_if(import.instances.begin(), import.instances.end(),
                                    [&](formats::ImportedInstance const& one) { return one.name == server; });
    return static_cast<std::size_t>(found - import.instances.begin());
}

class Way {
public:
    Way(formats::Import const& import, AskedMessage const& asked)
        : import_(import), asked_(asked), from_service_(only_service(*asked.scenario.origin())) {}

    [[nodiscard]] std::optional<Obstacle> first_obstacle() const {
        auto const traces = follow();
        if (!traces) return std::nullopt;
        for (auto const& trace : traces->traces) {
            if (trace.message.to_blame) {
                // What the sending server itself does is told by its answer.
                bool const is_told = *trace.message.to_blame == 0 &&
                                     trace.message.hops.front().kind != ObservationKind::unreachable;
                if (!is_told) return obstacle(WayPart::message, trace.message, "");
                continue;
            }
            if (!from_service_) continue;
            auto const& target = shown_object(trace.message.hops.back());
            if (trace.acknowledgement.to_blame)
                return obstacle(WayPart::acknowledgement, trace.acknowledgement, target);
            if (trace.reply.to_blame) return obstacle(WayPart::reply, trace.reply, target);
        }
        return std::nullopt;
    }

private:
    [[nodiscard]] Message const& message() const { return asked_.scenario.message(); }

    [[nodiscard]] std::optional<delivery::RouteTraces> follow() const {
        delivery::TimelineParts parts{*asked_.scenario.now()};
        for (auto const& one : import_.instances) parts.instances.push_back({one.name, one.instance});
        auto const timeline = delivery::Timeline::create(std::move(parts));
        if (!timeline) return std::nullopt;
        delivery::Conversation conversation{"conversation",
                                            {asked_.server, *message().origin_database},
                                            from_service_.value_or(ServiceName("unknown")),
                                            message().to_service_name,
                                            message().to_broker_instance};
        auto traces = delivery::trace_route(*timeline, std::move(conversation), timeline->start(), {});
        if (!traces) return std::nullopt;
        return std::move(*traces);
    }

    [[nodiscard]] Obstacle obstacle(WayPart part, Leg const& leg, std::string const& target) const {
        auto const& hop = leg.hops[*leg.to_blame];
        auto const server = place_of(import_, hop.instance);
        Obstacle found{part, server, {}, {}};
        if (hop.kind == ObservationKind::unreachable) {
            found.address = shown_object(hop);
            return found;
        }
        auto const scenario =
            Scenario::create(import_.instances[server].instance,
                             message_at(part, *leg.to_blame == 0 ? std::optional(target) : std::nullopt),
                             asked_.scenario.now());
        if (!scenario) return found;
        std::vector<diagnosis::NamedInstance> others;
        for (std::size_t i = 0; i < import_.instances.size(); ++i)
            if (i != server) others.push_back({import_.instances[i].name, import_.instances[i].instance});
        found.causes = diagnosis::causes(*scenario, {others, {}});
        return found;
    }

    // What is on its way, as a server has it that got it, or, in the target's database, sends it.
    [[nodiscard]] Message message_at(WayPart part, std::optional<std::string> origin) const {
        Message there = message();
        there.origin_database = std::nullopt;
        if (part == WayPart::message) return there;
        there.origin_database = std::move(origin);
        there.sent_by = SentBy::target;
        there.to_service_name = *from_service_;
        there.to_broker_instance = asked_.scenario.origin()->service_broker_guid;
        return there;
    }

    formats::Import const& import_;
    AskedMessage const& asked_;
    std::optional<ServiceName> from_service_;
};

}  // namespace

std::optional<Obstacle> first_obstacle(formats::Import const& import, AskedMessage const& asked) {
    bool const begins_here = asked.scenario.origin() != nullptr &&
                             asked.scenario.message().sent_by == SentBy::initiator && asked.scenario.now();
    if (import.instances.size() < 2 || !begins_here) return std::nullopt;
    return Way(import, asked).first_obstacle();
}

}  // namespace ssbroute::api

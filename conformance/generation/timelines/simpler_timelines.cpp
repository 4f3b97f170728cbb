#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "conformance/generation/simpler.hpp"
#include "conformance/generation/timelines/networks.hpp"
#include "conformance/generation/timelines/timelines.hpp"
#include "model/match.hpp"

namespace ssbroute::generation {
namespace {

using namespace delivery;

// Every instance number in the conversations and events. Drawn events never name a sender or an acknowledger.
std::vector<InstanceNumber*> instance_references(TimelineParts& parts) {
    using Found = std::vector<InstanceNumber*>;
    Found all;
    for (auto& conversation : parts.conversations) all.push_back(&conversation.initiator.instance);
    for (auto& event : parts.events) {
        auto const found =
            std::visit(Match{[](LinkReach& one) {
                                 return Found{&one.one, &one.other};
                             },
                             [](DatabaseMoved& one) {
                                 return Found{&one.database.instance, &one.to};
                             },
                             [](BrokerChanged& one) { return Found{&one.database.instance}; },
                             [](IdentifierChanged& one) { return Found{&one.database.instance}; },
                             [](RouteCreated& one) { return Found{&one.table.instance}; },
                             [](RouteAltered& one) { return Found{&one.table.instance}; },
                             [](RouteDropped& one) { return Found{&one.table.instance}; },
                             [](RequestEnded& one) { return Found{&one.instance}; },
                             [](InstanceReach& one) { return Found{&one.instance}; },
                             [](RoleChanged& one) { return Found{&one.instance}; },
                             [](auto& /*other*/) { return Found(); }},
                       event.kind);
        all.insert(all.end(), found.begin(), found.end());
    }
    return all;
}

std::vector<std::size_t*> conversation_references(TimelineParts& parts) {
    std::vector<std::size_t*> all;
    for (auto& event : parts.events)
        if (auto* send = std::get_if<SendMessage>(&event.kind)) all.push_back(&send->conversation);
    return all;
}

// Removes an element and renumbers the references to later ones. False if something refers to it.
template <typename T>
bool erase_unused(std::vector<T>& values, std::size_t index, std::vector<std::size_t*> const& references) {
    if (std::any_of(references.begin(), references.end(),
                    [&](std::size_t const* one) { return *one == index; }))
        return false;
    for (auto* one : references)
        if (*one > index) --*one;
    erase_at(values, index);
    return true;
}

class TimelineVariants {
public:
    explicit TimelineVariants(Timeline const& timeline) : parts_(timeline.parts()) {
        parts_.events.pop_back();
        auto const last = parts_.events.empty() ? parts_.start : parts_.events.back().at;
        quiet_period_ = timeline.end().unix_seconds() - last.unix_seconds();
    }

    std::vector<Timeline> all() && {
        for (std::size_t i = 0; i < std::min(parts_.conversations.size(), most_parts); ++i)
            keep_conversation(i);
        remove_events();
        remove_unused_parts();
        if (parts_.events.size() > most_parts) return std::move(variants_);
        for (std::size_t i = 0; i < parts_.events.size(); ++i) remove_route_outage(i);
        remove_databases();
        for (std::size_t i = 0; i < parts_.conversations.size(); ++i) simplify_conversation(i);
        for (std::size_t i = 0; i < parts_.instances.size(); ++i) simplify_routes(i);
        for (std::size_t i = 0; i < parts_.events.size(); ++i) simplify_event(i);
        return std::move(variants_);
    }

private:
    // Each variant copies the timeline, so one with more events than this gets only the coarse variants.
    static constexpr std::size_t most_parts = 48;

    template <typename Change>
    void add(Change const& change) {
        auto parts = parts_;
        change(parts);
        add_if_valid(std::move(parts));
    }

    void add_if_valid(TimelineParts parts) {
        if (auto timeline = with_quiet_period(std::move(parts), quiet_period_))
            variants_.push_back(std::move(*timeline));
    }

    void keep_conversation(std::size_t kept) {
        auto parts = parts_;
        auto const removed = std::erase_if(parts.events, [&](Event const& event) {
            auto const* send = std::get_if<SendMessage>(&event.kind);
            return send != nullptr && send->conversation != kept;
        });
        if (removed > 0) add_if_valid(std::move(parts));
    }

    // Removes ever shorter runs of events, the last ones first.
    void remove_events() {
        auto const count = std::ssize(parts_.events);
        for (auto length = std::max<std::ptrdiff_t>(count / 2, 1); length > 0; length /= 2) {
            if (count / length > std::ptrdiff_t{most_parts}) break;
            for (auto end = count; end >= length; end -= length)
                add([&](TimelineParts& parts) {
                    parts.events.erase(parts.events.begin() + (end - length), parts.events.begin() + end);
                });
        }
    }

    // A route cannot be created again unless it was dropped, so the two events go together.
    void remove_route_outage(std::size_t first) {
        auto const* dropped = std::get_if<RouteDropped>(&parts_.events[first].kind);
        for (auto i = first; dropped != nullptr && i < parts_.events.size(); ++i) {
            auto const* created = std::get_if<RouteCreated>(&parts_.events[i].kind);
            if (created == nullptr || created->route.name != dropped->route ||
                created->table.database != dropped->table.database)
                continue;
            add([&](TimelineParts& parts) {
                erase_at(parts.events, i);
                erase_at(parts.events, first);
            });
        }
    }

    // Removes each user database, with all of its copies.
    void remove_databases() {
        std::set<std::string> user_databases;
        for (auto const& setup : parts_.instances)
            for (auto const& database : setup.instance.databases()) user_databases.insert(database.name);
        user_databases.erase("msdb");
        for (auto const& name : user_databases)
            add([&](TimelineParts& parts) {
                auto const has_name = [&](auto const& one) { return one.name == name; };
                for (auto& setup : parts.instances) {
                    std::erase_if(setup.mirrored_databases, has_name);
                    change_databases(setup.instance,
                                     [&](auto& databases) { std::erase_if(databases, has_name); });
                }
            });
    }

    void remove_unused_parts() {
        auto used = parts_;
        for (auto i = used.conversations.size(); i-- > 0;)
            erase_unused(used.conversations, i, conversation_references(used));
        if (used.conversations.size() < parts_.conversations.size()) add_if_valid(std::move(used));
        for (std::size_t i = 0; i < parts_.instances.size() && parts_.instances.size() > 1; ++i)
            if (auto parts = parts_; erase_unused(parts.instances, i, instance_references(parts)))
                add_if_valid(std::move(parts));
    }

    void simplify_conversation(std::size_t i) {
        auto const& conversation = parts_.conversations[i];
        if (conversation.lifetime)
            add([&](TimelineParts& parts) { parts.conversations[i].lifetime.reset(); });
        if (conversation.to_broker_instance)
            add([&](TimelineParts& parts) { parts.conversations[i].to_broker_instance.reset(); });
    }

    void simplify_routes(std::size_t instance) {
        for (auto const& database : parts_.instances[instance].instance.databases()) {
            auto const add_with = [&](std::vector<Route> const& routes) {
                add([&](TimelineParts& parts) { set_routes(parts, {instance, database.name}, routes); });
            };
            auto const given = routes_of(database);
            for (std::size_t i = 0; i < given.size(); ++i) {
                auto fewer = given;
                erase_at(fewer, i);
                add_with(fewer);
                if (!given[i].lifetime) continue;
                auto lasting = given;
                lasting[i].lifetime.reset();
                add_with(lasting);
            }
        }
    }

    // Moves an event to one second after its predecessor, and shifts the later events by the same amount.
    void simplify_event(std::size_t i) {
        auto const& event = parts_.events[i];
        if (auto const* send = std::get_if<SendMessage>(&event.kind); send != nullptr && send->count) {
            auto const count = *send->count;
            add([&](TimelineParts& parts) { std::get<SendMessage>(parts.events[i].kind).count.reset(); });
            for (auto fewer = count / 2; fewer > 0 && count > 2; fewer /= 2)
                add([&](TimelineParts& parts) {
                    std::get<SendMessage>(parts.events[i].kind).count = count - fewer;
                });
        }
        auto const earliest = i == 0 ? parts_.start : parts_.events[i - 1].at.after_seconds(1);
        auto const gap = event.at.unix_seconds() - earliest.unix_seconds();
        if (gap <= 0) return;
        add([&](TimelineParts& parts) {
            for (auto later = i; later < parts.events.size(); ++later)
                parts.events[later].at = parts.events[later].at.after_seconds(-gap);
        });
    }

    TimelineParts parts_;  // without the quiet period
    Seconds quiet_period_ = 0;
    std::vector<Timeline> variants_;
};

}  // namespace

std::vector<Timeline> simpler(Timeline const& timeline) { return TimelineVariants(timeline).all(); }

}  // namespace ssbroute::generation

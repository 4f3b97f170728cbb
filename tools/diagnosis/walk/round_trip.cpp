#include "diagnosis/walk/round_trip.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include "diagnosis/estate/sending_service.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/walk/decision_facts.hpp"
#include "diagnosis/walk/gaps.hpp"

namespace ssbroute::diagnosis {
namespace {

// A queue export or a question alone says nothing about routes, so their absence is not a finding.
void mark_routes_not_given(Estate const& estate, Conversation const& conversation, Walk& outward) {
    auto const source = conversation.dialog.source;
    auto const& origin = estate.database({conversation.server, *conversation.message.origin_database});
    auto const is_local = [&](Site const& site) { return site.server == conversation.server; };
    auto& hop = outward.hops.front();
    if (source == MessageSource::dialog || source == MessageSource::event_notification ||
        hop.ending != Ending::not_routed || hop.decision.last_rule != Rule::choose_5 ||
        !has_only_assumed_routes(estate.server(conversation.server), origin) ||
        any_of(estate.sites_with(outward.message.to_service_name), is_local))
        return;
    hop.leave_undecided(doubt_about(DoubtReason::routes_not_given, {origin.name}));
}

// If the sending service is in another database and one of the two is unnamed, they may be the same.
bool may_have_other_origin(Estate const& estate, Conversation const& conversation) {
    return any_of(other_sites_of_sender(estate, conversation), [&](Site const& site) {
        return site.database == unnamed_database || *conversation.message.origin_database == unnamed_database;
    });
}

// A question may be about the time after a skipped teardown, unless that leaves no service to send it.
bool may_follow_teardown(Estate const& estate, Conversation const& conversation) {
    if (conversation.dialog.source != MessageSource::question) return false;
    auto const& origin = *conversation.message.origin_database;
    auto const& removed = estate.server(conversation.server)
                              .facts(origin)
                              .doubts.of(Object::service, DoubtReason::teardown_before_question);
    auto const remains = [&](ServiceName const* service) { return !removed.contains(service->text()); };
    if (conversation.from_service) return remains(&*conversation.from_service);
    return removed.empty() || any_of(user_services(estate.database({conversation.server, origin})), remains);
}

void add_teardown(Server const& server, ServiceName const& service, Hop& hop) {
    constexpr auto reason = DoubtReason::teardown_before_question;
    auto const& table = server.facts(hop.decision.lookup.table).doubts;
    auto const& target = server.facts(hop.database).doubts;
    for (auto const* removal :
         {target.find(Object::service, service.text(), reason),
          table.find(Object::routing, service.text(), reason), table.find(Object::routing, catch_all, reason),
          target.find(Object::routing, catch_all, reason)})
        if (removal != nullptr)
            hop.doubts.push_back(Doubt{removal->place, "", DoubtReason::skipped_teardown}.in(
                server.name, hop.decision.lookup.table));
}

// A return leg depends on its delivery. If the message may never be sent, no fault on its path is certain.
void add_conversation_doubts(Estate const& estate, Conversation const& conversation, RoundTrip& trip) {
    auto const& sender = estate.server(conversation.server);
    bool const has_doubted_origin = may_have_other_origin(estate, conversation);
    bool const may_be_later = may_follow_teardown(estate, conversation);
    for (auto& walk : trip.walks)
        for (auto& hop : walk.hops) {
            auto const& server = estate.server(hop.server);
            if (may_be_later) add_teardown(server, walk.message.to_service_name, hop);
            if (has_doubted_origin)
                hop.doubts.push_back(
                    missing_use(sender).in(sender.name, *conversation.message.origin_database));
            if (walk.is_return())
                if (auto const* doubt = trip.outward().hops[*walk.answered_hop].doubt(Effect::uncertain))
                    hop.doubts.push_back(*doubt);
            if (auto const& doubt = conversation.dialog.doubt; doubt && hop.is_blocked())
                hop.doubts.push_back(doubt->in(server.name, hop.decision.lookup.table));
            hop.apply_doubts();
        }
}

// An acknowledgement is routed for every message that came through the endpoint, even from the same server.
bool is_acknowledged(Hop const& delivery) { return delivery.previous || delivery.decision.looped; }

class ReturnLeg {
public:
    ReturnLeg(Estate const& estate, Site sender, Walk const& outward, std::size_t delivery,
              Limits const& limits)
        : estate_(estate),
          limits_(limits),
          sender_(std::move(sender)),
          delivery_(delivery),
          receiver_{outward.hops[delivery].server, outward.hops[delivery].database},
          side_(outward.message.sent_by == SentBy::initiator ? SentBy::target : SentBy::initiator),
          leg_(is_acknowledged(outward.hops[delivery]) ? Leg::acknowledgement : Leg::reply) {}

    // If the sender's identifier was not given, it can be any that the return routes have.
    [[nodiscard]] Walk to(ServiceName const& service) const {
        auto first = walk(service, *estate_.database(sender_).service_broker_guid);
        if (!first.is_blocked() || estate_.server(sender_.server).knows_identifier(sender_.database))
            return first;
        auto const candidates = unclaimed_identifiers(first);
        for (auto const& identifier : candidates) {
            auto other = walk(service, identifier);
            bool const heads_back = any_of(other.hops, [&](Hop const& hop) {
                return hop.link && hop.link->to && hop.link->to->server == sender_.server;
            });
            if (heads_back) return other;
            if (!other.is_blocked() || (first.is_blocked() && !reaches_namesake(other)))
                first = std::move(other);
        }
        return first;
    }

    // The first walk that is not blocked, or else the one for the most likely sender.
    [[nodiscard]] Walk to_any(std::vector<ServiceName const*> const& services) const {
        auto first = to(*services.front());
        if (!first.is_blocked()) return first;
        auto const likely = std::find_if(services.begin(), services.end(),
                                         [&](ServiceName const* one) { return has_return_route(*one); });
        if (likely != services.end() && likely != services.begin()) first = to(**likely);
        // Services without any route all get the same result, so one of them is enough.
        bool tried_unrouted = false;
        for (auto const* service : services) {
            if (!estate_.index().tables.contains(service->text()) && std::exchange(tried_unrouted, true))
                continue;
            auto other = to(*service);
            if (!other.is_blocked()) return other;
            if (other.hops.front().link && !first.hops.front().link) first = std::move(other);
        }
        return first;
    }

private:
    // A route that leads to another database with the sender's service name was meant for that database.
    [[nodiscard]] bool reaches_namesake(Walk const& walk) const {
        return any_of(estate_.sites_with(walk.message.to_service_name), [&](Site const& site) {
            return site != sender_ && any_of(walk.hops, [&](Hop const& hop) {
                       return hop.link ? hop.link->to && hop.link->to->server == site.server
                                       : hop.server == site.server;
                   });
        });
    }

    // An expired or misspelled route still shows which service the receiver expects to answer.
    [[nodiscard]] bool has_return_route(ServiceName const& service) const {
        auto const& routes = estate_.database(receiver_).routes;
        auto const has_routes = [&](std::string_view name) { return !routes.named(name).empty(); };
        return has_routes(service.text()) ||
               any_of(estate_.service_names().look_alikes(service.text()), has_routes);
    }

    [[nodiscard]] Walk walk(ServiceName const& service, BrokerIdentifier const& identifier) const {
        return walk_from(estate_, receiver_.server,
                         {{receiver_.database, side_, service, identifier}, sender_, leg_, delivery_},
                         limits_);
    }

    [[nodiscard]] std::vector<BrokerIdentifier> unclaimed_identifiers(Walk const& blocked) const {
        std::vector<BrokerIdentifier> found;
        for (auto const& hop : blocked.hops) {
            if (hop.decision.lookup.table.empty()) continue;
            auto const& routes = estate_.database({hop.server, hop.decision.lookup.table}).routes;
            for (auto const& set : routes.named(blocked.message.to_service_name.text()).by_identifier())
                if (auto const& one = *set[0].broker_instance; estate_.sites_with(one).empty())
                    found.push_back(one);
        }
        return found;
    }

    Estate const& estate_;
    Limits const& limits_;
    Site sender_;
    std::size_t delivery_;
    Site receiver_;
    SentBy side_;
    Leg leg_;
};

}  // namespace

RoundTrip round_trip(Estate const& estate, Conversation const& conversation, Limits const& limits) {
    RoundTrip trip;
    trip.walks.push_back(walk_from(estate, conversation.server, {conversation.message}, limits));
    if (!conversation.message.origin_database) return trip;
    mark_routes_not_given(estate, conversation, trip.walks.front());

    Site const sender{conversation.server, *conversation.message.origin_database};
    std::set<Site> receivers;
    for (std::size_t index = 0; index < trip.outward().hops.size(); ++index) {
        auto const& hop = trip.outward().hops[index];
        if (hop.ending != Ending::delivered || !receivers.insert({hop.server, hop.database}).second) continue;
        ReturnLeg const leg(estate, sender, trip.outward(), index, limits);
        if (conversation.from_service) {
            if (!lacks_sender(estate, conversation)) trip.walks.push_back(leg.to(*conversation.from_service));
            continue;
        }
        // Without an acknowledgement, the message arrives whoever sent it.
        if (!is_acknowledged(hop)) continue;
        auto const services = user_services(estate.database(sender));
        trip.is_sender_unknown = services.size() != 1;
        if (!services.empty()) trip.walks.push_back(leg.to_any(services));
    }
    add_conversation_doubts(estate, conversation, trip);
    return trip;
}

RoundTrip disregarding_doubts(RoundTrip trip) {
    for (auto& walk : trip.walks)
        for (auto& hop : walk.hops) hop.ending = hop.apparent_ending.value_or(hop.ending);
    return trip;
}

std::optional<Walk> walk_of_later_messages(Estate const& estate, Conversation const& conversation,
                                           Site const& target) {
    auto message = conversation.message;
    if (message.to_broker_instance || !estate.server(target.server).knows_identifier(target.database))
        return std::nullopt;
    message.to_broker_instance = estate.database(target).service_broker_guid;
    return walk_from(estate, conversation.server, {std::move(message), target});
}

}  // namespace ssbroute::diagnosis

#include "diagnosis/fixes/link_rule.hpp"

#include <fmt/format.h>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/fixes/apply.hpp"
#include "diagnosis/fixes/harm.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/built_in_services.hpp"
#include "diagnosis/walk/assumptions.hpp"

namespace ssbroute::diagnosis {
namespace {

using MaybeObjection = std::optional<Objection>;

// The acknowledgement or reply from each database that the trip reaches; nullptr where it has none.
std::map<Site, Walk const*> return_walks(RoundTrip const& trip) {
    std::map<Site, Walk const*> walks;
    for (auto const& site : Arrivals(trip.outward()).sites) walks[site] = nullptr;
    for (auto const& walk : trip.walks)
        if (walk.is_return()) walks[{walk.hops.front().server, *walk.message.origin_database}] = &walk;
    return walks;
}

class LinkRule {
public:
    LinkRule(Estate const& given, Conversation const& conversation, RoundTrip const& trip)
        : given_(given), conversation_(conversation), trip_(trip), returns_(return_walks(trip)) {}

    [[nodiscard]] MaybeObjection check(Hop const& delivery, Requirement requirement) const {
        CandidateLink const link(given_, conversation_, origin_of(conversation_),
                                 {delivery.server, delivery.database});
        if (auto found = leads_elsewhere(link.back, link.target, link.sender)) return found;
        if (auto found = leads_elsewhere(link.out, link.sender, link.target)) return found;
        for (auto const& end : {link.target, link.sender})
            if (auto const* duplicate = duplicate_of(given_, end)) return ambiguity(end, *duplicate);
        if (auto found = sender_may_be_a_copy(link)) return found;
        if (requirement == Requirement::no_contradiction) return std::nullopt;
        if (auto found = has_no_route(link, delivery)) return found;
        if (auto found = lacks_several_routes(link, delivery)) return found;
        if (auto found = another_target_qualifies(link)) return found;
        if (auto found = assumed_name_picks_target(link, trip_.outward(), delivery)) return found;
        if (auto found = assumed_name_picks_sender(link)) return found;
        return another_sender_qualifies(link);
    }

private:
    [[nodiscard]] std::string name(Site const& site) const { return site_name(given_, site); }

    // One end's route establishes a link. Databases on one server need none.
    [[nodiscard]] MaybeObjection has_no_route(CandidateLink const& link, Hop const& delivery) const {
        if (auto const* gap = delivery.why_unknown(); gap != nullptr && link.out.reach < Reach::destination)
            return objection_for(*gap);
        if (link.support() > 0) return std::nullopt;
        return Objection{Condition::established,
                         fmt::format("No route connects {} with {}.", name(link.sender), name(link.target))};
    }

    // It does not if the other end's route for that service leads elsewhere.
    [[nodiscard]] MaybeObjection leads_elsewhere(RouteReach const& found, Site const& from,
                                                 Site const& to) const {
        if (found.reach != Reach::elsewhere && found.reach != Reach::near_miss) return std::nullopt;
        return Objection{
            Condition::established,
            found.route
                ? fmt::format("Route {} in {} does not lead to {}.", found.route->name, name(from), name(to))
                : fmt::format(
                      "Other messages of {} for this service name a broker identifier that {} does not have.",
                      name(from), name(to))};
    }

    // Nor does the route of a sender whose endpoint is off: a restored copy has the routes of its original.
    [[nodiscard]] MaybeObjection sender_may_be_a_copy(CandidateLink const& link) const {
        if (link.sender.server == link.target.server || link.back.reach >= Reach::destination ||
            !given_.server(link.sender.server).is_endpoint_down())
            return std::nullopt;
        return Objection{
            Condition::established,
            fmt::format("No route in {} leads back to {}, which may be a copy that was cut off on purpose.",
                        name(link.target), name(link.sender))};
    }

    // A fix adds the one missing route.
    [[nodiscard]] MaybeObjection lacks_several_routes(CandidateLink const& link, Hop const& delivery) const {
        std::set<std::pair<Site, std::string>> missing;
        auto const count = [&](Hop const& hop) {
            for (auto const& lookup : {hop.decision.lookup, hop.decision.looped.value_or(TableLookup())})
                if (Site const table{hop.server, lookup.table};
                    lookup.route && was_missing(table, *lookup.route))
                    missing.emplace(table, lookup.route->name);
        };
        for (auto const* hop = &delivery; hop != nullptr; hop = trip_.outward().before(*hop)) count(*hop);
        if (auto const* back = returns_.at(link.target); back != nullptr && link.target != link.sender)
            for (auto const& hop : back->hops) count(hop);
        if (missing.size() <= 1) return std::nullopt;
        return Objection{
            Condition::established,
            fmt::format("The link between {} and {} lacks {} routes, so it may never have been set up.",
                        name(link.sender), name(link.target), missing.size())};
    }

    // Whether the route is new, and replaces no expired or misspelled one.
    [[nodiscard]] bool was_missing(Site const& table, Route const& route) const {
        auto const& routes = given_.database(table).routes;
        return !given_.has_route_named(table, route.name) &&
               !any_of(routes.unnamed().all(), [&](Route const& one) { return !given_.is_live(one); }) &&
               !any_of(spellings_of(given_, *route.remote_service_name), [&](ServiceName const& spelling) {
                   auto const named = routes.named(spelling.text());
                   return !named.without_identifier().empty() ||
                          (route.broker_instance && !named.with_identifier(*route.broker_instance).empty());
               });
    }

    // A fix for which two databases qualify is the DBA's decision. A named database is a link of its own.
    [[nodiscard]] MaybeObjection another_target_qualifies(CandidateLink const& link) const {
        if (link.is_target_named) return std::nullopt;
        for (auto const& other : namesakes(link.target, conversation_.message.to_service_name))
            if (CandidateLink(given_, conversation_, link.sender, other).support() > 0)
                return ambiguity(link.target, other);
        return std::nullopt;
    }

    // Only a declared name or an identifier can direct a new route to one of several targets.
    [[nodiscard]] MaybeObjection assumed_name_picks_target(CandidateLink const& link, Walk const& walk,
                                                           Hop const& delivery) const {
        auto const is_declared = [](RouteReach const& one) {
            return one.reach >= Reach::destination && one.assumed_names.empty();
        };
        auto const& names = (link.back.reach >= Reach::destination ? link.back : link.out).assumed_names;
        if (names.empty() || is_declared(link.out) || link.is_target_named || link.is_sender_named ||
            conversation_.message.sent_by != SentBy::initiator || !takes_new_route(walk, delivery))
            return std::nullopt;
        auto const& [host, server] = *names.begin();
        for (auto const& other : namesakes(link.target, walk.message.to_service_name))
            if (!given_.server(other.server).is_standby(other.database))
                return Objection{
                    Condition::unambiguous,
                    fmt::format("{} Only the assumption that {} is {} favors the first.",
                                ambiguity(link.target, other).sentence, host, given_.server(server).name)};
        return std::nullopt;
    }

    // Without a known message, either end may be the target.
    [[nodiscard]] MaybeObjection assumed_name_picks_sender(CandidateLink link) const {
        auto const* back = returns_.at(link.target);
        if (!conversation_.is_implied || back == nullptr) return std::nullopt;
        std::swap(link.sender, link.target);
        std::swap(link.out, link.back);
        for (auto const& hop : back->hops)
            if (hop.ending == Ending::delivered)
                if (auto found = assumed_name_picks_target(link, *back, hop)) return found;
        return std::nullopt;
    }

    // A route that renews another one keeps its address, so it is not new.
    [[nodiscard]] bool takes_new_route(Walk const& walk, Hop const& delivery) const {
        for (auto const* hop = &delivery; hop != nullptr; hop = walk.before(*hop)) {
            auto const& route = hop->decision.lookup.route;
            Site const table{hop->server, hop->decision.lookup.table};
            if (!route || given_.has_route_named(table, route->name)) continue;
            auto const old =
                reach_of(given_, {table, {delivery.server, delivery.database}, walk.message.to_service_name});
            if (!old.route || old.route->address != route->address) return true;
        }
        return false;
    }

    // Sharing a server with an end of the link is not enough to compete with a sender that has a route.
    [[nodiscard]] MaybeObjection another_sender_qualifies(CandidateLink const& link) const {
        auto const* back = returns_.at(link.target);
        if (link.is_sender_named || back == nullptr || link.target == link.sender ||
            is_built_in(back->message.to_service_name))
            return std::nullopt;
        for (auto const& site : namesakes(link.sender, back->message.to_service_name))
            if (CandidateLink const other(given_, conversation_, site, link.target);
                other.support() > 0 &&
                (other.out.reach >= Reach::near_miss || other.support() >= link.support()))
                return ambiguity(link.sender, site);
        return std::nullopt;
    }

    [[nodiscard]] Objection ambiguity(Site const& end, Site const& other) const {
        return {Condition::unambiguous,
                fmt::format("The input does not show whether {} or {} is meant.", name(end), name(other))};
    }

    // The other databases that have the service, or that a script may give it to.
    [[nodiscard]] std::vector<Site> namesakes(Site const& end, ServiceName const& service) const {
        auto sites = given_.sites_with(service);
        for (auto const& [server, databases] : given_.index().doubted_databases)
            for (auto const& database : databases)
                if (given_.server(server).is_service_in_doubt(database, service))
                    sites.push_back({server, database});
        std::erase_if(sites, [&](Site const& site) {
            return is_same_database(given_, end, site) || is_dormant_copy(given_, site);
        });
        return sites;
    }

    Estate const& given_;
    Conversation const& conversation_;
    RoundTrip const& trip_;
    std::map<Site, Walk const*> returns_;
};

}  // namespace

CandidateLink::CandidateLink(Estate const& estate, Conversation const& conversation, Site const& from,
                             Site const& to)
    : sender(from), target(to) {
    auto const& message = conversation.message;
    auto const& addressed = estate.index().addressed;
    auto const& identifier = *estate.database(to).service_broker_guid;
    auto const& others = values_of(addressed, {from, message.to_service_name});
    // A reply only echoes the identifier of the database that it answers, so it establishes nothing.
    auto const& echoed = values_of(estate.index().echoed, {from, message.to_service_name});
    bool const has_identifier = from == origin_of(conversation) && message.to_broker_instance == identifier;
    bool const is_pinned = has_identifier && message.sent_by == SentBy::initiator;
    bool const is_addressed = is_pinned || others.contains(identifier);
    out = reach_of(estate, {from, to, message.to_service_name, is_addressed});
    // Without a route, the sender's messages still show where it led.
    if (out.reach == Reach::dead_end && !is_addressed && !has_identifier && !echoed.contains(identifier) &&
        !(others.empty() && echoed.empty()) && estate.server(to.server).knows_identifier(to.database))
        out = {Reach::elsewhere};
    is_target_named = is_pinned || out.reach == Reach::destination_by_identifier;

    if (from == to || !message.origin_database) return;
    auto const& database = estate.database(from);
    for (auto const* service :
         conversation.from_service ? std::vector{&*conversation.from_service} : user_services(database)) {
        bool const is_named = values_of(addressed, {to, *service}).contains(*database.service_broker_guid);
        auto found = reach_of(estate, {to, from, *service, is_named});
        is_sender_named |= is_named || found.reach == Reach::destination_by_identifier;
        if (!back.route || (found.route && found.reach > back.reach)) back = std::move(found);
        if (back.reach >= Reach::destination) break;
    }
}

int CandidateLink::support() const {
    if (out.reach == Reach::elsewhere || back.reach == Reach::elsewhere) return 0;
    return (out.reach >= Reach::near_miss ? 2 : 0) + (back.reach >= Reach::near_miss ? 2 : 0) +
           (sender.server == target.server ? 1 : 0);
}

Site origin_of(Conversation const& conversation) {
    return {conversation.server, conversation.message.origin_database.value_or("msdb")};
}

void list_assumed_names(Estate const& given, TripHop const& at, Site const& target, Diagnostic& cause) {
    CandidateLink link(given, at.conversation, origin_of(at.conversation), target);
    auto names = std::move(link.out.assumed_names);
    names.merge(link.back.assumed_names);
    if (auto const* route = resulting_route(cause.fix->change)) {
        Direction const direction{{given.index().servers.at(cause.fix_server), cause.database},
                                  at.walk.is_return() ? link.sender : target,
                                  at.service()};
        names.merge(reach_of(at.estate, direction, *route).assumed_names);
    }
    for (auto const& [host, server] : names)
        add_once(cause.assumptions, assumed_name(given.server(server), host));
}

std::optional<Objection> check_links(Estate const& given, Conversation const& conversation,
                                     RoundTrip const& trip, Requirement requirement) {
    // A link is between two given databases.
    if (requirement == Requirement::established_link && !conversation.message.origin_database)
        return Objection{Condition::established, "The database that sends these messages was not given."};
    auto const before = round_trip(given, conversation);
    auto const exits = Arrivals(before.outward()).exits;
    auto const reached = return_walks(before);
    LinkRule const rule(given, conversation, trip);
    for (auto const& hop : trip.outward().hops) {
        if ((hop.ending == Ending::unknown_server || may_reach_other_instance(hop)) &&
            !exits.contains(hop.link->address))
            return Objection{
                Condition::established,
                fmt::format("The server at {} was not given.", hop.link->address.text()),
                fmt::format("Does the server at {} expect these messages?", hop.link->address.text())};
        auto const old = reached.find({hop.server, hop.database});
        bool const works = old != reached.end() && (old->second == nullptr || !old->second->is_blocked());
        if (hop.ending != Ending::delivered || works) continue;
        if (auto found = rule.check(hop, requirement)) return found;
    }
    return std::nullopt;
}

}  // namespace ssbroute::diagnosis

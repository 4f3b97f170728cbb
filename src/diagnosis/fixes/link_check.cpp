#include "diagnosis/fixes/link_check.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <set>
#include <utility>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/fixes/harm.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/walk/doubts.hpp"
#include "diagnosis/walk/unseen.hpp"

namespace ssbroute::diagnosis {
namespace {

// A conversation for each route of a user database that names another server.
void add_implied_conversations(Estate const& estate, Site const& table, std::vector<Conversation>& found) {
    for (auto const* route : estate.database(table).routes.as_given()) {
        if (route->address.is_local() || !estate.is_live(*route)) continue;
        found.push_back(
            {.server = table.server,
             .message = {table.database, SentBy::initiator,
                         route->remote_service_name.value_or(ServiceName("")), route->broker_instance},
             .is_implied = true});
    }
}

std::ptrdiff_t unknown_ends(Estate const& estate, Walk const& walk) {
    return std::count_if(walk.hops.begin(), walk.hops.end(), [&](Hop const& hop) {
        return hop.ending == Ending::undecided || may_reach_other_instance(hop) ||
               possible_receiver(estate, walk, hop) != nullptr;
    });
}

bool gets_further(Estate const& estate, RoundTrip const& was, RoundTrip const& is) {
    return (was.is_blocked() && !is.is_blocked()) || Arrivals(was.outward()) != Arrivals(is.outward()) ||
           unknown_ends(estate, is.outward()) > unknown_ends(estate, was.outward());
}

// Whether the fix can let incoming messages into the database.
bool opens(PlannedFix const& planned, Site const& site) {
    auto const& change = planned.fix.change;
    auto const* enable = std::get_if<sql::EnableBroker>(&change);
    return planned.server == site.server &&
           (std::holds_alternative<sql::StartEndpoint>(change) ||
            (enable != nullptr && (enable->database == "msdb" || enable->database == site.database)));
}

bool has_unknown_next_hop(Estate const& estate, Hop const& hop) {
    auto const& table = hop.decision.lookup.table;
    return hop.ending == Ending::leaves || hop.ending == Ending::undecided || may_reach_other_instance(hop) ||
           (hop.is_blocked() && !table.empty() &&
            lacks_exported_routes(estate.server(hop.server), estate.database({hop.server, table})));
}

// A message that cannot be followed to its end may be waiting for the start too. That does no harm if only
// one database can be its target.
std::optional<Objection> check_unfollowed(Estate const& estate, PlannedFix const& start) {
    for (auto const& one : estate.index().conversations) {
        auto const& message = one.message;
        if (message.to_broker_instance || !message.origin_database || one.server == start.server) continue;
        auto const& sites = estate.sites_with(message.to_service_name);
        auto const opened = std::find_if(sites.begin(), sites.end(), [&](Site const& site) {
            return opens(start, site) && !estate.server(site.server).is_standby(site.database);
        });
        if (opened == sites.end() ||
            !any_of(sites, [&](Site const& site) { return !is_same_database(estate, *opened, site); }))
            continue;
        if (any_of(walk_from(estate, one.server, {message}).hops,
                   [&](Hop const& hop) { return has_unknown_next_hop(estate, hop); }))
            return Objection{
                Condition::unambiguous,
                fmt::format(
                    "Messages for '{}' from {} may then reach {}. Their path was not given, and other "
                    "databases have that service too.",
                    message.to_service_name.text(), site_name(estate, {one.server, *message.origin_database}),
                    site_name(estate, *opened))};
    }
    return std::nullopt;
}

}  // namespace

LinkCheck::LinkCheck(Estate const& given) : given_(given) {
    for (ServerId id = 0; id < given.size(); ++id)
        for (auto const& database : given.routing(id).databases()) {
            Site const site{id, database.name};
            if (has_unknown_services(given, site)) unlisted_[std::string(any_name)].push_back(site);
            for (auto const& doubted : given.server(id).facts(database.name).doubted_services)
                unlisted_[doubted.first].push_back(site);
        }
}

std::optional<Objection> LinkCheck::check(Estate const& fixed, Conversation const& conversation,
                                          RoundTrip const& trip) const {
    if (auto const doubt = doubt_on(fixed, conversation, trip))
        return Objection{Condition::known, fmt::format("This depends on {}.", describe(*doubt))};
    for (auto const& walk : trip.walks)
        for (auto const& hop : walk.hops)
            if (hop.ending == Ending::undecided && hop.gap->kind != Kind::waiting_for_dynamic_routing)
                return Objection{Condition::known, hop.gap->sentence};

    return confirm_trip(given_, unlisted_, conversation, trip);
}

std::optional<Objection> LinkCheck::contradict(Conversation const& conversation,
                                               RoundTrip const& trip) const {
    return contradict_trip(given_, unlisted_, conversation, trip);
}

std::optional<Objection> LinkCheck::check_released(Estate const& before, Estate const& after,
                                                   std::vector<PlannedFix> const& fixes) {
    std::set<ServiceName> services;
    bool affects_all = false;
    for (auto const& one : fixes) {
        auto const* route = resulting_route(one.fix.change);
        if (route != nullptr && route->remote_service_name)
            services.insert(*route->remote_service_name);
        else
            affects_all = true;
        if (auto found = route == nullptr ? check_unfollowed(given_, one) : std::nullopt) return found;
    }
    for (auto const& one : blocked_conversations()) {
        if (!affects_all && !services.contains(one.message.to_service_name) &&
            !(one.from_service && services.contains(*one.from_service)))
            continue;
        auto const trip = round_trip(after, one);
        if (!gets_further(given_, round_trip(before, one), trip)) continue;
        auto found = one.is_implied ? contradict(one, trip) : check(after, one, trip);
        if (!found) continue;
        auto const& service = one.message.to_service_name.text();
        found->sentence =
            fmt::format("This also releases messages {}from {}. {}",
                        service.empty() ? "" : fmt::format("for '{}' ", service),
                        site_name(given_, {one.server, *one.message.origin_database}), found->sentence);
        return found;
    }
    return std::nullopt;
}

std::vector<Conversation> const& LinkCheck::blocked_conversations() {
    if (blocked_) return *blocked_;
    auto all = given_.index().conversations;
    for (ServerId id = 0; id < given_.size(); ++id)
        for (auto const& database : given_.routing(id).databases())
            if (database.name != "msdb") add_implied_conversations(given_, {id, database.name}, all);
    std::erase_if(all, [&](Conversation const& one) {
        return !one.message.origin_database || !round_trip(given_, one).is_blocked();
    });
    return blocked_.emplace(std::move(all));
}

}  // namespace ssbroute::diagnosis

#include "diagnosis/planner/unblocked_conversations.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <set>
#include <utility>

#include "diagnosis/assessment/assessment.hpp"
#include "diagnosis/estate/copies.hpp"
#include "diagnosis/fixes/harm.hpp"
#include "diagnosis/fixes/link_rule.hpp"
#include "diagnosis/walk/assumptions.hpp"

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

std::ptrdiff_t unknown_ends(Walk const& walk) {
    return std::count_if(walk.hops.begin(), walk.hops.end(), [](Hop const& hop) {
        return hop.ending == Ending::undecided || may_reach_other_instance(hop);
    });
}

bool gets_further(RoundTrip const& was, RoundTrip const& is) {
    return (was.is_blocked() && !is.is_blocked()) || Arrivals(was.outward()) != Arrivals(is.outward()) ||
           unknown_ends(is.outward()) > unknown_ends(was.outward());
}

}  // namespace

std::optional<Objection> confirm_trip(Estate const& given, Estate const& fixed,
                                      Conversation const& conversation, RoundTrip const& trip) {
    auto const assessment = assess(fixed, conversation, trip, first_message_checks);
    for (auto const least : {Effect::uncertain, Effect::unverifiable})
        if (auto const* doubt = assessment.doubt(least)) return objection_for(*doubt);
    return check_links(given, conversation, trip, Requirement::established_link);
}

std::optional<Objection> UnblockedConversations::check(Estate const& before, Estate const& after,
                                                       std::vector<PlannedFix> const& fixes) {
    std::set<ServiceName> services;
    bool affects_all = false;
    for (auto const& one : fixes) {
        auto const* route = resulting_route(one.fix.change);
        if (route != nullptr)
            services.insert(*route->remote_service_name);
        else
            affects_all = true;
    }
    for (auto const& one : blocked_conversations()) {
        if (!affects_all && !services.contains(one.message.to_service_name) &&
            !(one.from_service && services.contains(*one.from_service)))
            continue;
        auto const trip = round_trip(after, one);
        if (!gets_further(round_trip(before, one), trip)) continue;
        auto found = one.is_implied ? check_links(given_, one, trip, Requirement::no_contradiction)
                                    : confirm_trip(given_, after, one, trip);
        if (!found) continue;
        auto const& service = one.message.to_service_name.text();
        found->sentence =
            fmt::format("This also releases messages {}from {}. {}",
                        service.empty() ? "" : fmt::format("for '{}' ", service),
                        site_name(given_, {one.server, *one.message.origin_database}), found->sentence);
        found->question = "Should those messages be released too?";
        return found;
    }
    return std::nullopt;
}

std::vector<Conversation> const& UnblockedConversations::blocked_conversations() {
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

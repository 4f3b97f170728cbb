#include "diagnosis/fixes/dba_decisions.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <string>
#include <vector>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/fixes/apply.hpp"
#include "diagnosis/fixes/link_rule.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/built_in_services.hpp"

namespace ssbroute::diagnosis {
namespace {

// Whether a table on the path already routes the message: by its service name, or to a network address.
bool is_routed_by(TripHop const& at, Site const& table) {
    auto const& lookup = at.lookup;
    return at.table() != table || !lookup.is_unnamed || at.hop.link ||
           (lookup.route && lookup.route->address.is_network());
}

std::string describe_reach(Estate const& estate, RouteReach const& found, Site const& from, Site const& to,
                           std::string_view object) {
    auto const& route = *found.route;
    auto const subject = fmt::format("{}route {}", estate.is_live(route) ? "" : "expired ", route.name);
    if (found.reach >= Reach::destination) return fmt::format("{} leads to {}", subject, object);
    if (found.reach == Reach::dead_end)
        return fmt::format("{} leads only to {}", subject, route.address.text());
    if (route.broker_instance == estate.database(to).service_broker_guid)
        return fmt::format("{} names {} by identifier, but has the address {}", subject, object,
                           route.address.text());
    auto plain = route;
    plain.broker_instance.reset();
    bool const has_address =
        reach_of(estate, {from, to, route.remote_service_name.value_or(ServiceName(""))}, plain).reach >=
        Reach::destination;
    if (found.reach == Reach::near_miss || has_address)
        return fmt::format("{} leads toward {}, but with another {}", subject, object,
                           has_address ? "identifier" : "address");
    return subject + " leads elsewhere";
}

std::string describe_candidate(Estate const& estate, CandidateLink const& link, bool is_target) {
    auto const& site = is_target ? link.target : link.sender;
    auto const& peer = is_target ? link.sender : link.target;
    auto const& inbound = is_target ? link.out : link.back;
    auto const& outbound = is_target ? link.back : link.out;
    auto const& database = estate.database(site);
    std::vector<std::string> facts;
    if (inbound.route) facts.push_back(describe_reach(estate, inbound, peer, site, "it"));
    if ((is_target ? link.is_target_named : link.is_sender_named) &&
        inbound.reach != Reach::destination_by_identifier)
        facts.emplace_back("a message names its identifier");
    if (outbound.route)
        facts.push_back("its " + describe_reach(estate, outbound, site, peer, peer.database));
    else if (site.server != peer.server)
        facts.push_back("it has no route to " + peer.database);
    if (site.server == peer.server) facts.emplace_back("both ends are on this server");
    if (database.broker == Broker::disabled) facts.emplace_back("its broker is disabled");
    if (is_known_to_be(estate.server(site.server).facts(site.database).is_offline, true))
        facts.emplace_back("it is not online");
    auto const& identifier = *database.service_broker_guid;
    return fmt::format("{} {}{}: {}.", is_target ? "Target" : "Sending", site_name(estate, site),
                       !identifier.is_placeholder() ? " (" + identifier.text() + ")" : "",
                       fmt::join(facts, "; "));
}

// One end of the link and its duplicates, then the other databases with its service.
void add_end(sql::Fix& fix, Estate const& given, Conversation const& conversation, Site const& target,
             bool is_target) {
    constexpr std::size_t most_shown = 5;
    auto const sender = origin_of(conversation);
    auto const& end = is_target ? target : sender;
    auto const service = is_target ? conversation.message.to_service_name : conversation.from_service;
    std::vector sites = {end};
    if (auto const* duplicate = duplicate_of(given, end)) sites.push_back(*duplicate);
    auto const& namesakes = given.sites_with(service && !is_built_in(*service) ? *service : ServiceName(""));
    if (namesakes.size() <= most_shown)
        for (auto const& site : namesakes)
            if (!given.server(site.server).is_standby(site.database) && !is_dormant_copy(given, site))
                add_once(sites, site);
    for (auto const& site : sites)
        fix.candidates.push_back(describe_candidate(
            given, {given, conversation, is_target ? sender : site, is_target ? site : target}, is_target));
    if (namesakes.size() > most_shown)
        fix.candidates.push_back(
            fmt::format("In all, {} databases have the service '{}'.", namesakes.size(), service->text()));
}

}  // namespace

std::optional<Objection> check_dba_decision(TripHop const& at, Diagnostic const& cause) {
    auto const& change = cause.fix->change;
    if (enables_broker(change))
        return Objection{Condition::needs_no_decision, "A broker can be disabled on purpose."};
    if (resulting_route(change) == nullptr) return std::nullopt;
    auto const* alter = std::get_if<sql::AlterRoute>(&change);
    if (alter != nullptr && alter->before.remote_service_name == alter->after.remote_service_name)
        return Objection{Condition::needs_no_decision,
                         fmt::format("This changes where route {} leads.", alter->before.name)};
    if (cause.kind == Kind::route_for_another_identifier ||
        is_routed_by(at, {at.estate.index().servers.at(cause.fix_server), cause.database}))
        return Objection{Condition::needs_no_decision,
                         "This overrides an existing route for these messages."};
    return std::nullopt;
}

Objection depends_on_decision(sql::Change const& change, UtcTime now) {
    return {Condition::needs_no_decision, "This depends on another decision: " + sql::statement(change, now),
            "Will you make that change?"};
}

void add_candidates(sql::Fix& fix, Estate const& given, Conversation const& conversation, Site const& target,
                    Leg leg) {
    if (!conversation.message.origin_database) return;
    auto const sender = origin_of(conversation);
    CandidateLink const link(given, conversation, sender, target);
    auto const is_ambiguous = [&](Site const& end, bool is_named, std::optional<ServiceName> const& service) {
        return duplicate_of(given, end) != nullptr ||
               (!is_named && service && given.sites_with(*service).size() > 1);
    };
    if (leg == Leg::message ||
        is_ambiguous(target, link.is_target_named, conversation.message.to_service_name))
        add_end(fix, given, conversation, target, true);
    if (leg != Leg::message || is_ambiguous(sender, link.is_sender_named, conversation.from_service))
        add_end(fix, given, conversation, target, false);
    // The cause and the fix already name a single candidate. It adds something only if its own route is
    // amiss.
    auto const& own = leg == Leg::message ? link.back : link.out;
    fix.is_candidate_obvious = fix.candidates.size() == 1 &&
                               (own.route ? own.reach >= Reach::destination : sender.server == target.server);
    if (fix.question.empty() && sender != target)
        fix.question = fmt::format("Is {} meant to exchange messages with {}?", site_name(given, sender),
                                   site_name(given, target));
}

}  // namespace ssbroute::diagnosis

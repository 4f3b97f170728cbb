#include "delivery/judge/partner_log.hpp"

#include <algorithm>

#include "delivery/judge/connections.hpp"
#include "delivery/rules/mirroring.hpp"

namespace ssbroute::delivery::judge {
namespace {

// The facts that queries would reveal to a sender that takes one of the partners for the principal.
MirrorFacts facts_for(std::size_t principal, std::vector<NextInstance> const& pair, bool has_delivered) {
    auto const answer = [](NextInstance const& one) {
        if (!one.instance) return Heard::unreachable;
        return one.accepts ? Heard::claims : Heard::denies;
    };
    return {has_delivered, answer(pair[principal]), answer(pair[1 - principal])};
}

}  // namespace

PartnerLog::Knowledge PartnerLog::knowledge(Partner const& partner) const {
    auto const found = routes_.find(partner.route);
    return found == routes_.end() ? Knowledge{} : found->second;
}

// Whether the partner got the route's last message, and the route has only been altered since.
bool PartnerLog::was_used_before_alter(Partner const& partner) const {
    for (auto earlier = partner.route;;) {
        auto& [instance, table, name, generation] = earlier;
        if (generation == 0 || !chronology_.ends_by_alter(table, name, --generation)) return false;
        if (auto const found = routes_.find(earlier); found != routes_.end() && found->second.last_used)
            return found->second.last_used == partner.address;
    }
}

// A sender can notice an outage without logging it: its connection breaks, or a failed retry is omitted.
bool PartnerLog::has_other_stayed_available(Partner const& partner, std::size_t since_version) const {
    auto const& phases = chronology_.phases();
    auto const first_after = [&](std::size_t version) {
        return std::partition_point(phases.begin(), phases.end(),
                                    [&](Phase const& one) { return one.view.version <= version; });
    };
    auto const is_available = [&](Phase const& one) {
        return decisions_
            .next_instances(partner.decision, std::get<0>(partner.route), one.view)[1 - partner.side]
            .accepts;
    };
    return partner.version <= since_version ||
           std::all_of(first_after(since_version), first_after(partner.version), is_available);
}

std::optional<BrokenRule> PartnerLog::may_send(Partner const& partner,
                                               std::vector<NextInstance> const& pair) const {
    auto const known = knowledge(partner);
    auto const side = partner.side;
    auto const other = 1 - side;
    auto const as_principal = facts_for(side, pair, known.has_delivered);
    auto const as_mirror = facts_for(other, pair, known.has_delivered);
    if (known.in_use == other && mirror_3(as_mirror))
        return BrokenRule{RuleOverTime::mirror_3, "the route's known principal is still available"};
    if (!known.has_claimed[side]) {
        if (mirror_2(as_mirror) && partner.is_principal && was_used_before_alter(partner))
            return BrokenRule{
                RuleOverTime::mirror_2,
                "the partner has not claimed the role since the route was altered; that altering a "
                "route resets its principal is not documented, but inferred"};
        if (mirror_2(as_mirror))
            return BrokenRule{RuleOverTime::mirror_2,
                              "the partner has not claimed the role since the route was created or altered"};
        return BrokenRule{mirror_4(as_mirror) ? RuleOverTime::mirror_4 : RuleOverTime::mirror_5,
                          "the partner has not claimed the role"};
    }
    if (!mirror_3(as_principal) && !keeps_last_principal(as_principal, profile_))
        return BrokenRule{RuleOverTime::mirror_4, "the partner is unreachable or no longer the principal"};
    if (mirror_2(as_principal) && known.has_claimed[other] && pair[other].accepts &&
        profile_.answer<BothClaim>() == BothClaim::neither)
        return BrokenRule{RuleOverTime::mirror_2, "both partners claim the role (both-claim=neither)"};
    return std::nullopt;
}

std::optional<BrokenRule> PartnerLog::may_query(Partner const& partner, std::vector<NextInstance> const& pair,
                                                UtcTime at) const {
    auto const known = knowledge(partner);
    auto const other = 1 - partner.side;
    if (known.in_use != other || !mirror_3(facts_for(other, pair, known.has_delivered))) return std::nullopt;
    if (chronology_.may_be_down(std::get<0>(partner.route), known.used_at, at)) return std::nullopt;
    if (!has_other_stayed_available(partner, known.used_version)) return std::nullopt;
    return BrokenRule{RuleOverTime::mirror_3,
                      "the mirror is not contacted while the principal accepts messages"};
}

bool PartnerLog::has_failed_query(Partner::Route const& route, UtcTime since, UtcTime until) const {
    auto const found = outages_.find(route);
    if (found == outages_.end()) return false;
    auto const& outages = found->second;
    auto const next = std::partition_point(outages.begin(), outages.end(),
                                           [&](Outage const& one) { return one.up < since; });
    return next != outages.end() && next->down <= until;
}

void PartnerLog::record_claim(Partner const& partner) {
    auto& known = routes_[partner.route];
    known.has_claimed[partner.side] = true;
    if (known.in_use != partner.side) known.in_use.reset();
}

void PartnerLog::record_failure(Partner const& partner, UtcTime at) {
    routes_[partner.route].in_use.reset();
    auto& outages = outages_[partner.route];
    if (outages.empty() || outages.back().up != never()) outages.push_back({at, never()});
}

void PartnerLog::record_send(Partner const& partner, NetworkView view, bool is_certain) {
    auto const at = view.now;
    auto& known = routes_[partner.route];
    if (known.in_use != partner.side || !partner.is_principal) {
        known.first_used_at = at;
        known.in_use.reset();
    }
    known.has_delivered = true;
    known.last_used = partner.address;
    if (!is_certain) return;
    if (auto& outages = outages_[partner.route]; !outages.empty() && outages.back().up == never())
        outages.back().up = at;
    known.has_claimed[1 - partner.side] = false;
    if (partner.is_principal) known.in_use = partner.side;
    known.used_at = at;
    known.used_version = view.version;
}

void PartnerLog::open_query(Partner const& partner, Address const& asked, Copy copy, UtcTime created) {
    auto const at = knowledge(partner).first_used_at;
    if (!at || chronology_.latest(*at) < created) return;
    OpenQuery const query{*at, partner.decision.decided};
    auto& known = open_queries_[{std::get<0>(partner.route), asked, copy}]
                      .try_emplace(partner.route, query)
                      .first->second;
    if (known.at != *at) known = query;
}

bool PartnerLog::accept_late_answer(InstanceNumber instance, Copy copy, Observation const& step) {
    Address const address(step.object);
    auto const found = open_queries_.find({instance, address, copy});
    if (found == open_queries_.end()) return false;
    auto const views = chronology_.views(step.at, 0);
    bool const is_timeout =
        is_connection_failure(step.kind) && may_time_out(chronology_, instance, address, step.at);
    auto const is_answer_to = [&](auto const& entry) {
        OpenQuery const& query = entry.second;
        if (query.is_answered) return false;
        if (is_timeout)
            return step.at <= chronology_.latest(query.at).after_seconds(chronology_.network_timeout());
        return step.at <= chronology_.latest(query.at) &&
               std::any_of(views.begin(), views.end(), [&](NetworkView view) {
                   auto const& network = chronology_.network(view);
                   auto const there = network.reached(instance, address);
                   if (!there) return is_connection_failure(step.kind);
                   bool const claims =
                       network.claims(*there, query.decided.identifier, query.decided.service);
                   return step.kind == (claims ? ObservationKind::claims : ObservationKind::denies);
               });
    };
    auto& queries = found->second;
    auto const answered = std::find_if(queries.begin(), queries.end(), is_answer_to);
    if (answered == queries.end()) return false;
    answered->second.is_answered = true;
    return true;
}

}  // namespace ssbroute::delivery::judge

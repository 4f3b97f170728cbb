// Combining all transformations would give millions of cases, so they are selected in three steps:
//
// 1. Each golden case is moved to every context that the main dimensions reach. The results are *hosts*.
// 2. A *probe* groups the hosts by the features that matter to it, and takes the best host of each group.
// 3. The probe is applied to that host twice: after some of the neutral changes, and after all the others.
//
// The value probes (value_probes.hpp) follow. Each names the sites that it needs, and uses their best hosts.
//
// The hosts are always chosen from the whole corpus. Applying the probes takes most of the time, and is done
// only for the cases that are requested.
#include "conformance/derived/derived_cases.hpp"

#include <bitset>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>
#include <map>
#include <tuple>
#include <unordered_map>
#include <utility>

#include "conformance/derived/contexts.hpp"
#include "conformance/derived/derived_id.hpp"
#include "conformance/derived/disguises.hpp"
#include "conformance/derived/edition.hpp"
#include "conformance/derived/request_json.hpp"
#include "conformance/derived/value_probes.hpp"
#include "conformance/fingerprint.hpp"
#include "conformance/generation/conventions.hpp"
#include "formats/json/scenario_json.hpp"
#include "model/hashing.hpp"

namespace ssbroute::conformance::derivation {
namespace {

using formats::GoldenCase;

// ---- Hosts

struct Host {
    GoldenCase const* original;
    Draft draft;
    std::vector<Transformation const*> history;

    void apply(Transformation const& transformation) {
        transformation.apply(draft);
        history.push_back(&transformation);
    }

    [[nodiscard]] std::string id() const {
        std::vector<std::string_view> ids;
        for (auto const* one : history) ids.emplace_back(one->id);
        return fmt::format("{}{}/{}", derived_prefix, original->id, fmt::join(ids, "+"));
    }
};

std::size_t size_of(Draft const& draft) {
    std::size_t size = 0;
    for (auto const& database : draft.scenario.databases) size += 1 + database.routes.size();
    return size;
}

// Lower is better. Older editions come first, so that a new golden case only fills groups that were empty and
// never displaces a released case. A wrong router can hide behind the drop of FORWARD-1, a pending request or
// a contested outcome.
auto rank_of(Host const& host) {
    auto const& draft = host.draft;
    return std::tuple(std::max(edition_of(host.original->id), first_derived_edition),
                      !draft.is_outgoing() && !draft.is_forwarding_on(),
                      draft.scenario.pending_route_requests.size(), draft.contested.size(),
                      size_of(draft) + host.history.size());
}

// Returns the hosts sorted by rank.
std::vector<Host> hosts_of(std::span<GoldenCase const> originals) {
    constexpr std::size_t largest_host = 16;
    std::vector<Host> hosts;
    for (auto const& golden : originals)
        if (auto draft = Draft::of(golden); draft && size_of(*draft) <= largest_host)
            hosts.push_back({&golden, std::move(*draft), {}});
    for (auto const& dimension : main_dimensions())
        for (std::size_t i = 0, count = hosts.size(); i < count; ++i)
            for (auto const& transformation : dimension)
                if (transformation.applies(hosts[i].draft))
                    hosts.emplace_back(Host(hosts[i])).apply(transformation);

    std::vector<std::pair<decltype(rank_of(hosts.front())), std::size_t>> order;
    for (std::size_t i = 0; i < hosts.size(); ++i) order.emplace_back(rank_of(hosts[i]), i);
    std::ranges::sort(order);
    std::vector<Host> sorted;
    for (auto const& [rank, i] : order) sorted.push_back(std::move(hosts[i]));
    return sorted;
}

// ---- Features

enum Feature : std::uint8_t {
    // The golden case.
    origin,
    // Outgoing or incoming, and whether the message loops.
    direction,
    // Whether an incoming message can be forwarded.
    forwarding,
    has_identifier,
    // Whether a database of the instance has the conversation's identifier.
    has_local_identifier,
    has_service,
    // The rule that ends matching or prevents it.
    match_step,
    // Whether a TRANSPORT decoy would send a message that is otherwise delayed.
    shows_transport,
    // The types of the permitted outcomes.
    outcome_types,
    all_rules,
    // The kinds of the routes that MATCH-4 or the CHOOSE rules can use.
    route_kind_set,
    // The kind of those routes if they all have one kind, and otherwise the CHOOSE rules that apply.
    deciding_route,
    feature_count,
};

using Features = std::array<std::uint64_t, feature_count>;

std::uint64_t rules_between(Draft const& draft, Rule first, Rule last) {
    std::uint64_t bits = 0;
    for (auto const rule : draft.rules) {
        auto const number = static_cast<std::size_t>(rule);
        if (rule >= first && rule <= last && rules[number].kind == RuleKind::step)
            bits |= std::uint64_t{1} << number;
    }
    return bits;
}

Features features_of(Host const& host, std::span<GoldenCase const> originals) {
    auto const& draft = host.draft;
    auto const number = [](bool flag) -> std::uint64_t { return flag ? 1 : 0; };
    auto routes = draft.candidates();
    if (!draft.is_matched_by_name())
        std::ranges::copy_if(draft.table(), std::back_inserter(routes), [&](Route const& route) {
            return generation::is_to_dynamic_routing(route) && draft.is_live(route);
        });
    std::bitset<route_kinds.size()> kinds;
    for (auto const& route : routes)
        for (std::size_t i = 0; i < route_kinds.size(); ++i)
            if (route_kinds[i].contains(route)) kinds.set(i);

    Features features{};
    features[origin] = static_cast<std::uint64_t>(host.original - originals.data());
    features[direction] = number(draft.is_outgoing()) + number(draft.may_loop());
    features[has_identifier] = number(draft.identifier().has_value());
    features[all_rules] = rules_between(draft, rules.front().rule, rules.back().rule);
    // A loop repeats the paths of incoming messages, so few are needed.
    if (draft.may_loop()) return features;
    features[forwarding] = number(!draft.is_outgoing() && draft.is_forwarding_on());
    features[has_local_identifier] = number(generation::identified(draft.scenario) != nullptr);
    features[has_service] = number(draft.is_service_here());
    features[match_step] = rules_between(draft, Rule::enabled_2, Rule::match_7);
    features[shows_transport] =
        number(draft.has(Rule::match_7) && Address::that_begins(draft.service().text()).has_value());
    for (auto const& outcome : draft.permitted)
        features[outcome_types] |= std::uint64_t{1} << outcome.index();
    features[route_kind_set] = kinds.to_ullong();
    features[deciding_route] =
        kinds.count() == 1 ? kinds.to_ullong() : rules_between(draft, Rule::choose_1, Rule::choose_5);
    return features;
}

// ---- Probes

using Grouping = std::vector<Feature>;

struct Probe {
    /// The transformation for the first and the second case of a host. If empty, the host is tested as it is.
    std::vector<Transformation> variants;
    /// A host is used if it is the first of its group under any of these.
    std::vector<Grouping> groupings;
    /// How many of the neutral dimensions are varied, counted from the first.
    std::size_t neutral_count = neutral_dimensions().size();
    /// Applied before the variant, where its side condition holds.
    std::optional<Transformation> preparation = std::nullopt;
};

// Each path is tested with and without an identifier, in each direction.
std::vector<Grouping> in_each_direction(Grouping path) {
    path.insert(path.end(), {direction, has_identifier});
    return {path};
}

// Each path is also tested with each state of the service and identifier, and with forwarding on and off.
std::vector<Grouping> in_each_context(Grouping const& path) {
    auto by_service = path;
    by_service.insert(by_service.end(), {direction, has_identifier, has_local_identifier, has_service});
    auto by_forwarding = path;
    by_forwarding.insert(by_forwarding.end(), {direction, forwarding, has_service});
    return {by_service, by_forwarding};
}

std::vector<Probe> make_probes() {
    auto const placed = [](Transformation (*make)(Placement)) {
        return std::vector{make(Placement::first), make(Placement::last)};
    };
    // Whether a decoy can change the answer depends on the step and outcome that it has to beat.
    Grouping const to_beat = {match_step, outcome_types};
    Grouping const winner = {match_step, deciding_route, outcome_types};

    // If a change wrongly makes the winner lose, a route of a later step takes over and exposes the bug.
    auto const with_fallback = [](Transformation change, std::vector<Grouping> groupings,
                                  Placement placement = Placement::last) {
        return Probe{
            {std::move(change)}, std::move(groupings), neutral_dimensions().size(), later_routes(placement)};
    };

    std::vector<Probe> probes = {
        {{}, in_each_context({all_rules, route_kind_set})},
        {{}, {{origin, direction}}, 1},
        {placed(expired_routes), in_each_context({match_step, outcome_types, shows_transport})},
        {{long_expired_routes()}, in_each_direction({match_step, shows_transport}), 1},
        {placed(similar_routes), in_each_context(to_beat)},
        {placed(routes_with_other_identifiers), in_each_context(to_beat)},
        {placed(later_routes), in_each_context(winner)},
        {placed(outranked_routes), in_each_context(winner)},
        {placed(routes_out_of_scope), in_each_context({match_step, outcome_types, shows_transport})},
        {placed(routes_out_of_scope), in_each_direction({match_step}), 1},
        with_fallback(future_lifetimes(Expires::soon), in_each_context(winner)),
        with_fallback(future_lifetimes(Expires::late), in_each_direction(winner)),
        with_fallback(respelled_identifiers(Respelled::message), in_each_context(winner)),
        with_fallback(respelled_identifiers(Respelled::instance), in_each_direction(winner),
                      Placement::first),
        with_fallback(respelled_addresses(), in_each_direction(winner)),
        {{long_names()}, in_each_direction({match_step}), 1},
        {{duplicate_routes()}, in_each_direction({deciding_route}), 1},
        {placed(large_instance), in_each_direction({match_step, deciding_route})},
        {placed(similar_services), in_each_context(to_beat)},
        {placed(disabled_database), in_each_context(to_beat)},
        {placed(disabled_database), in_each_direction({deciding_route}), 1},
        {placed(rival_databases), in_each_context(to_beat)},
        {{harmless_own_addresses()}, in_each_direction({deciding_route})},
    };
    for (auto const side : {Respelled::message, Respelled::instance})
        probes.push_back(with_fallback(without_braces(respelled_identifiers(side)), in_each_direction(winner),
                                       side == Respelled::message ? Placement::last : Placement::first));
    // Code for routes with a lifetime, and for a message that has looped, must apply the other rules too.
    for (auto const& decoys :
         {similar_routes, routes_with_other_identifiers, later_routes, outranked_routes, routes_out_of_scope})
        probes.push_back({{with_lifetimes(decoys(Placement::first), WhichRoutes::added)},
                          in_each_direction({match_step, has_service})});
    for (auto const& respelled : {respelled_identifiers(Respelled::message), respelled_addresses(),
                                  without_braces(respelled_identifiers(Respelled::message))})
        probes.push_back({{with_lifetimes(respelled, WhichRoutes::all)},
                          in_each_direction({outcome_types}),
                          1,
                          later_routes(Placement::last)});
    auto const arrives = [](Draft const& draft) { return !draft.is_outgoing() || draft.may_loop(); };
    for (auto const& decoys : {expired_routes, similar_routes, routes_with_other_identifiers})
        probes.push_back({{restricted(decoys(Placement::last), arrives)},
                          in_each_direction({has_service}),
                          1,
                          sent_to_own_address(route_kind("catch-all-network"))});
    for (auto const& kind : route_kinds) {
        bool const has_address =
            kind.destination == RouteDestination::network || kind.destination == RouteDestination::mirrored;
        if (!has_address || kind.scope == RouteScope::dynamic_routing) continue;
        probes.push_back({{sent_to_own_address(kind)}, in_each_context({})});
        if (kind.scope == RouteScope::catch_all)
            probes.back().groupings = {{has_identifier, deciding_route, forwarding},
                                       {has_identifier, match_step, outcome_types}};
    }
    for (auto& decoy : lone_decoys())
        probes.push_back({{std::move(decoy)}, in_each_direction({has_service}), 1});
    return probes;
}

std::vector<Probe> const& probes() {
    static auto const all = make_probes();
    return all;
}

// A host that a probe uses.
struct ChosenHost {
    Probe const* probe;
    Host const* host;
    // Whether it is used only because the best host of its group is optional.
    bool is_stand_in;
};

class HostChooser {
public:
    HostChooser(std::span<Host const> hosts, std::span<GoldenCase const> originals)
        : hosts_(hosts), is_required_(hosts.size()) {
        for (auto const& host : hosts) features_.push_back(features_of(host, originals));
    }

    // The best host of each group. If that host is optional, the best required one is added as a stand-in.
    void choose(Probe const& probe, std::vector<ChosenHost>& chosen) {
        std::map<std::size_t, bool> is_stand_in;
        for (auto const& grouping : probe.groupings)
            for (auto const& group : groups(grouping)) {
                auto const applies = [&](std::size_t i) {
                    return probe.variants.empty() || probe.variants.front().applies(hosts_[i].draft);
                };
                auto const best = std::find_if(group.begin(), group.end(), applies);
                if (best == group.end()) continue;
                is_stand_in[*best] = false;
                if (is_required(*best)) continue;
                auto const required = std::find_if(
                    best + 1, group.end(), [&](std::size_t i) { return applies(i) && is_required(i); });
                if (required != group.end()) is_stand_in.emplace(*required, true);
            }
        for (auto const& [i, stands_in] : is_stand_in) chosen.push_back({&probe, &hosts_[i], stands_in});
    }

private:
    // The indexes of the hosts that have the same features, best first.
    using Group = std::vector<std::size_t>;

    // Many probes share a grouping.
    std::vector<Group> const& groups(Grouping const& grouping) {
        auto const [entry, is_new] = groups_.try_emplace(grouping);
        auto& all = entry->second;
        if (!is_new) return all;
        std::unordered_map<std::string, std::size_t> numbers;
        for (std::size_t i = 0; i < hosts_.size(); ++i) {
            std::string key;
            for (auto const feature : grouping) key += std::to_string(features_[i][feature]) + ' ';
            auto const number = numbers.try_emplace(std::move(key), all.size()).first->second;
            if (number == all.size()) all.emplace_back();
            all[number].push_back(i);
        }
        return all;
    }

    bool is_required(std::size_t i) {
        auto& known = is_required_[i];
        if (!known) known = generation::convention_of(hosts_[i].draft.scenario).empty();
        return *known;
    }

    std::span<Host const> hosts_;
    std::vector<Features> features_;
    std::vector<std::optional<bool>> is_required_;
    std::map<Grouping, std::vector<Group>> groups_;
};

// ---- Cases

// Omits the null members of routes, as golden cases do.
formats::OrderedJson compact_json(Scenario const& scenario) {
    auto json = formats::write_scenario(scenario);
    for (auto& database : json["instance"]["databases"])
        for (auto& route : database["routes"])
            for (auto member = route.begin(); member != route.end();)
                member = member->is_null() ? route.erase(member) : std::next(member);
    return json;
}

// A case whose id is known. Its last transformation, which can be expensive, is in the history but has not
// been applied.
struct PendingCase {
    Host host;
    Transformation const* last = nullptr;

    void end_with(Transformation const& transformation) {
        last = &transformation;
        host.history.push_back(last);
    }
};

GoldenCase case_of(PendingCase pending) {
    auto& host = pending.host;
    if (pending.last != nullptr) pending.last->apply(host.draft);
    std::vector<std::string_view> changes;
    for (auto const* one : host.history) {
        changes.emplace_back(one->description);
        if (one->tested_rule) host.draft.rules.insert(*one->tested_rule);
    }
    auto result = finished(std::move(host.draft));
    result.id = host.id();
    result.title = fmt::format("Like {}, but {}", host.original->id, fmt::join(changes, "; "));
    result.source = host.original->source;
    return result;
}

// Returns the two cases of a host. Each neutral dimension is changed in exactly one of them. A hash of the
// ids splits the dimensions, so that their combinations vary from host to host but not from run to run.
std::vector<PendingCase> probed(ChosenHost const& chosen) {
    // Stand-ins are newer than their golden cases, and an edition is read from the id.
    static Transformation const stand_in{"stand-in", "it stands in for an optional case", {}, {}, {}};
    auto const& probe = *chosen.probe;
    auto host = *chosen.host;
    if (chosen.is_stand_in) host.history.push_back(&stand_in);
    auto const hash = fingerprint_of(host.id() + (probe.variants.empty() ? "" : probe.variants.front().id));
    std::bitset<32> const split(std::stoul(hash.substr(4, 8), nullptr, 16));
    std::vector<PendingCase> results;
    for (bool const is_first : {true, false}) {
        PendingCase pending{host};
        auto& result = pending.host;
        for (std::size_t i = 0; i < probe.neutral_count; ++i) {
            if (split[i] != is_first) continue;
            auto const& dimension = neutral_dimensions()[i];
            auto const change =
                std::ranges::find_if(dimension, [&](auto const& one) { return one.applies(result.draft); });
            if (change != dimension.end()) result.apply(*change);
        }
        if (probe.preparation && probe.preparation->applies(result.draft)) result.apply(*probe.preparation);
        if (!probe.variants.empty()) {
            auto const& variant = is_first ? probe.variants.front() : probe.variants.back();
            if (!variant.applies(result.draft)) continue;
            pending.end_with(variant);
        }
        if (!result.history.empty()) results.push_back(std::move(pending));
    }
    return results;
}

// The best host of each context. Later editions are left out, because a new context would move released
// cases.
std::vector<Host const*> hosts_at(Site const& site, std::span<Host const> hosts) {
    std::map<std::pair<bool, bool>, Host const*> by_context;
    for (auto const& host : hosts)
        if (site.contains(host.draft) && edition_of(host.original->id) <= first_derived_edition)
            by_context.emplace(std::pair(!host.draft.is_outgoing(), host.draft.identifier().has_value()),
                               &host);
    std::vector<Host const*> best;
    for (auto const& [context, host] : by_context) best.push_back(host);
    return best;
}

struct ValueCase {
    Host const* host;
    Transformation const* transformation;
};

// With `Contexts::one`, a hash of the id spreads the values over the contexts.
void add_value_cases(ValueProbe const& probe, std::span<Host const* const> hosts,
                     std::vector<ValueCase>& cases) {
    for (std::size_t i = 0; i < hosts.size(); ++i)
        for (auto const& transformation : probe.transformations)
            if (probe.contexts == Contexts::all ||
                fnv_1a<std::uint32_t>(transformation.id) % hosts.size() == i)
                cases.push_back({hosts[i], &transformation});
}

}  // namespace

std::vector<Transformation> all_transformations() {
    std::vector<Transformation> all;
    for (auto const* dimensions : {&main_dimensions(), &neutral_dimensions()})
        for (auto const& dimension : *dimensions) all.insert(all.end(), dimension.begin(), dimension.end());
    for (auto const& probe : probes()) all.insert(all.end(), probe.variants.begin(), probe.variants.end());
    return all;
}

GoldenCase finished(Draft draft) {
    std::ranges::sort(draft.permitted, is_printed_before);
    std::ranges::sort(draft.contested, is_printed_before, &formats::ContestedOutcomeRead::outcome);
    auto scenario = draft.scenario.built();
    auto json = compact_json(scenario);
    spell_times(json, draft.scenario);
    if (draft.rewrite_json != nullptr) draft.rewrite_json(json);
    return {"",
            "",
            "",
            std::move(scenario),
            std::move(json),
            {draft.rules.begin(), draft.rules.end()},
            std::move(draft.permitted),
            std::move(draft.contested)};
}

// The hosts, and what is derived from each.
class Plan {
public:
    explicit Plan(std::span<GoldenCase const> originals)
        : originals_(originals), hosts_(hosts_of(originals)) {
        HostChooser chooser(hosts_, originals);
        for (auto const& probe : probes()) chooser.choose(probe, chosen_);
        std::map<Site const*, std::vector<Host const*>> hosts_by_site;
        for (auto const& probe : value_probes())
            for (auto const* site : probe.sites) {
                if (!hosts_by_site.contains(site)) hosts_by_site[site] = hosts_at(*site, hosts_);
                add_value_cases(probe, hosts_by_site[site], value_cases_);
            }
    }

    // Calls `visit(id, pending_case)` for each case that the filter selects.
    template <typename Visit>
    void for_each_case(CaseFilter const& filter, Visit const& visit) const {
        std::set<GoldenCase const*> families;
        for (auto const& original : originals_)
            if (filter.may_select_under(fmt::format("{}{}/", derived_prefix, original.id)))
                families.insert(&original);
        // Two probes can lead to the same case.
        std::set<std::string> ids;
        auto const offer = [&](PendingCase pending) {
            auto const [case_id, is_new] = ids.insert(pending.host.id());
            if (is_new && filter.selects(*case_id)) visit(*case_id, std::move(pending));
        };
        for (auto const& chosen : chosen_)
            if (families.contains(chosen.host->original))
                for (auto& pending : probed(chosen)) offer(std::move(pending));
        for (auto const& [host, transformation] : value_cases_) {
            if (!families.contains(host->original)) continue;
            PendingCase pending{*host};
            pending.end_with(*transformation);
            offer(std::move(pending));
        }
    }

private:
    std::span<GoldenCase const> originals_;
    std::vector<Host> hosts_;
    std::vector<ChosenHost> chosen_;
    std::vector<ValueCase> value_cases_;
};

}  // namespace ssbroute::conformance::derivation

namespace ssbroute::conformance {

DerivedCases::DerivedCases(std::span<formats::GoldenCase const> originals)
    : plan_(std::make_shared<derivation::Plan>(originals)) {}

std::vector<std::string> DerivedCases::ids() const {
    std::vector<std::string> all;
    plan_->for_each_case(
        {}, [&](std::string const& case_id, auto const& /*pending*/) { all.push_back(case_id); });
    return all;
}

std::vector<formats::GoldenCase> DerivedCases::build(CaseFilter const& filter) const {
    std::vector<formats::GoldenCase> cases;
    plan_->for_each_case(filter, [&](std::string const& /*case_id*/, derivation::PendingCase pending) {
        cases.push_back(derivation::case_of(std::move(pending)));
    });
    return cases;
}

std::string description_of(std::string_view transformation_or_topic) {
    for (auto const& one : derivation::all_transformations())
        if (one.id == transformation_or_topic) return one.description;
    for (auto const& probe : derivation::value_probes())
        for (auto const& one : probe.transformations)
            if (one.id == transformation_or_topic || topic_of(one.id) == transformation_or_topic)
                return one.description;
    return "";
}

}  // namespace ssbroute::conformance

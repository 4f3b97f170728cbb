#include "conformance/derived/probes.hpp"

#include <algorithm>
#include <bitset>
#include <iterator>
#include <utility>

#include "conformance/derived/outcome_preserving_changes.hpp"
#include "conformance/derived/route_kind.hpp"

namespace ssbroute::conformance::derivation {
namespace {

std::uint64_t rules_between(MutableCase const& test_case, Rule first, Rule last) {
    std::uint64_t bits = 0;
    for (auto const rule : test_case.rules) {
        auto const number = static_cast<std::size_t>(rule);
        if (rule >= first && rule <= last && rules[number].kind == RuleKind::step)
            bits |= std::uint64_t{1} << number;
    }
    return bits;
}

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
    auto const arrives = [](MutableCase const& test_case) {
        return !test_case.is_outgoing() || test_case.may_loop();
    };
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

}  // namespace

Features features_of(BaseCase const& base, std::span<formats::GoldenCase const> originals) {
    auto const& test_case = base.test_case;
    auto const number = [](bool flag) -> std::uint64_t { return flag ? 1 : 0; };
    auto routes = test_case.candidates();
    if (!test_case.is_matched_by_name())
        std::ranges::copy_if(test_case.table(), std::back_inserter(routes), [&](Route const& route) {
            return generation::is_to_dynamic_routing(route) && test_case.is_live(route);
        });
    std::bitset<route_kinds.size()> kinds;
    for (auto const& route : routes)
        for (std::size_t i = 0; i < route_kinds.size(); ++i)
            if (route_kinds[i].contains(route)) kinds.set(i);

    Features features{};
    features[origin] = static_cast<std::uint64_t>(base.original - originals.data());
    features[direction] = number(test_case.is_outgoing()) + number(test_case.may_loop());
    features[has_identifier] = number(test_case.identifier().has_value());
    features[all_rules] = rules_between(test_case, rules.front().rule, rules.back().rule);
    // A loop repeats the paths of incoming messages, so few are needed.
    if (test_case.may_loop()) return features;
    features[forwarding] = number(!test_case.is_outgoing() && test_case.is_forwarding_on());
    features[has_local_identifier] = number(generation::identified(test_case.scenario) != nullptr);
    features[has_service] = number(test_case.is_service_here());
    features[match_step] = rules_between(test_case, Rule::enabled_2, Rule::match_7);
    features[shows_transport] =
        number(test_case.has(Rule::match_7) && Address::that_begins(test_case.service().text()).has_value());
    for (auto const& outcome : test_case.permitted)
        features[outcome_types] |= std::uint64_t{1} << outcome.index();
    features[route_kind_set] = kinds.to_ullong();
    features[deciding_route] =
        kinds.count() == 1 ? kinds.to_ullong() : rules_between(test_case, Rule::choose_1, Rule::choose_5);
    return features;
}

std::vector<Probe> const& probes() {
    static auto const all = make_probes();
    return all;
}

}  // namespace ssbroute::conformance::derivation

#include "conformance/verdicts/suspects.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <string_view>
#include <tuple>

#include "model/ascii.hpp"

namespace ssbroute::conformance {
namespace {

Suspect as_suspect(PermittedPaths const& paths, RouteClues const& clues, TableRoute one,
                   Agreement agreement) {
    auto const& route = *one.route;
    bool const is_searched = paths.searches(*one.table);
    Suspect suspect{one, is_searched && relevance_of(route, clues.service) >= Relevance::any_service,
                    paths.choosing(route) != nullptr, agreement};
    auto& mistakes = suspect.mistakes;
    mistakes.table = !is_searched || (clues.table != nullptr && clues.table != one.table);
    mistakes.outcome = agreement == Agreement::partial;
    if (suspect.is_permitted) return suspect;
    mistakes.expiry = route.lifetime && route.lifetime <= paths.scenario().now();
    mistakes.service_name = route.remote_service_name && route.remote_service_name != clues.service;
    mistakes.identifier =
        route.broker_instance && clues.identifier && route.broker_instance != clues.identifier;
    mistakes.precedence = is_searched && !mistakes.expiry && !mistakes.service_name && !mistakes.identifier;
    return suspect;
}

std::ptrdiff_t count_mistakes(Suspect const& suspect) {
    auto const& one = suspect.mistakes;
    std::array const all = {one.table,      one.expiry,     one.service_name,
                            one.identifier, one.precedence, one.outcome};
    return std::count(all.begin(), all.end(), true);
}

// A lower tier is never blamed. Unrelated routes often share the address of a gateway, so an address counts
// for less than being in scope. A mirror address rarely agrees by chance, so it counts for more.
auto tier_of(Suspect const& suspect, ServiceName const& service) {
    return std::tuple(suspect.agreement == Agreement::exact_with_mirror, suspect.is_in_scope,
                      relevance_of(*suspect.row.route, service) != Relevance::other_service);
}

std::ptrdiff_t common_prefix_length(Route const& route, ServiceName const& service) {
    if (!route.remote_service_name) return 0;
    auto const& name = route.remote_service_name->text();
    auto const& wanted = service.text();
    return std::mismatch(name.begin(), name.end(), wanted.begin(), wanted.end()).first - name.begin();
}

// Higher is more likely.
auto rank_of(Suspect const& suspect, ServiceName const& service) {
    return std::tuple(tier_of(suspect, service), suspect.agreement, !suspect.mistakes.table,
                      -count_mistakes(suspect), relevance_of(*suspect.row.route, service),
                      common_prefix_length(*suspect.row.route, service));
}

}  // namespace

Relevance relevance_of(Route const& route, ServiceName const& service) {
    // Some serializers write an empty name for a catch-all route.
    if (!route.remote_service_name || route.remote_service_name->text().empty())
        return Relevance::any_service;
    std::string_view shorter = route.remote_service_name->text();
    std::string_view longer = service.text();
    if (ascii::equal_without_case(shorter, longer)) return Relevance::this_service;
    if (shorter.size() > longer.size()) shorter.swap(longer);
    bool const is_similar = ascii::equal_without_case(shorter, longer.substr(0, shorter.size())) ||
                            ascii::equal_without_case(shorter, longer.substr(longer.size() - shorter.size()));
    return is_similar ? Relevance::similar_service : Relevance::other_service;
}

std::vector<Suspect> suspects_of(PermittedPaths const& paths, RouteClues const& clues) {
    std::vector<Suspect> suspects;
    for (auto const& table : paths.scenario().instance().databases())
        for (auto const* route : table.routes.as_given())
            if (auto const agreement = clues.agreement({&table, route}); agreement != Agreement::none)
                suspects.push_back(as_suspect(paths, clues, {&table, route}, agreement));
    if (suspects.empty()) return suspects;

    auto const is_more_likely = [&](Suspect const& a, Suspect const& b) {
        return rank_of(a, clues.service) > rank_of(b, clues.service);
    };
    auto const best = *std::min_element(suspects.begin(), suspects.end(), is_more_likely);
    std::erase_if(suspects, [&](Suspect const& one) {
        return tier_of(one, clues.service) < tier_of(best, clues.service) ||
               count_mistakes(one) > count_mistakes(best);
    });
    std::stable_sort(suspects.begin(), suspects.end(), is_more_likely);
    return suspects;
}

}  // namespace ssbroute::conformance

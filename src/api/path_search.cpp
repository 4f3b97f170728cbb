#include "api/path_search.hpp"

#include <functional>
#include <utility>
#include <variant>

#include "model/match.hpp"
#include "oracle/exploration.hpp"

namespace ssbroute::api {
namespace {

Expected<Picks> first_picks(Oracle const& oracle, Scenario const& scenario,
                            std::function<bool(Outcome const&)> const& is_sought) {
    RoutingProcess process(scenario);
    Observer null_observer;
    std::optional<Way> found;
    auto const explored = explore_within(oracle.limits, process, oracle.profile, OtherReadings::left_out,
                                         null_observer, [&](WayTaken const& taken) {
                                             if (!found && is_sought(taken.outcome)) found = taken.way;
                                         });
    if (found) return picks_of(process, oracle.profile, OtherReadings::left_out, *found);
    return tl::unexpected(explored ? Error{"", "this outcome is not permitted under these readings"}
                                   : explored.error());
}

bool is_outcome_of(diagnosis::PathHop const& hop, Outcome const& outcome) {
    Address const address(hop.address);
    bool const goes_nowhere = hop.address.empty() && hop.database.empty();
    return std::visit(
        Match{[&](Deliver const& one) { return one.database == hop.database; },
              [&](Delay const&) { return goes_nowhere; }, [&](Drop const&) { return goes_nowhere; },
              [&](auto const& sent) { return sent.address == address || sent.mirror_address == address; }},
        outcome);
}

}  // namespace

Expected<Picks> picks_for(Oracle const& oracle, Scenario const& scenario, Outcome const& outcome) {
    return first_picks(oracle, scenario, [&](Outcome const& other) { return other == outcome; });
}

Expected<HopDecision> decision_at(diagnosis::Estate const& estate, diagnosis::PathHop const& hop) {
    return estate.identifiers()
        .as_given(estate.routing(estate.index().servers.at(hop.server)))
        .and_then(
            [&](Instance const& instance) { return Scenario::create(instance, hop.message, estate.now()); })
        .map([&](Scenario const& scenario) {
            auto const picks =
                first_picks({}, scenario, [&](Outcome const& one) { return is_outcome_of(hop, one); });
            // An undecided hop has no outcome to look for.
            return HopDecision{scenario, picks.value_or(Picks())};
        });
}

}  // namespace ssbroute::api

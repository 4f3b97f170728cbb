#include "api/path_search.hpp"

#include <optional>

#include "oracle/exploration.hpp"

namespace ssbroute::api {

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

Expected<Picks> picks_for(Oracle const& oracle, Scenario const& scenario, Outcome const& outcome) {
    return first_picks(oracle, scenario, [&](Outcome const& other) { return other == outcome; });
}

}  // namespace ssbroute::api

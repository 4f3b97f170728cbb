#include "diagnosis/api/hop_decision.hpp"

#include <variant>

#include "api/path_search.hpp"
#include "model/match.hpp"

namespace ssbroute::api {
namespace {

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

Expected<HopDecision> decision_at(diagnosis::Estate const& estate, diagnosis::PathHop const& hop) {
    return diagnosis::as_given(estate.routing(estate.index().servers.at(hop.server)))
        .and_then(
            [&](Instance const& instance) { return Scenario::create(instance, hop.message, estate.now()); })
        .map([&](Scenario const& scenario) {
            auto const picks = first_picks({estate.profile()}, scenario,
                                           [&](Outcome const& one) { return is_outcome_of(hop, one); });
            // An undecided hop has no outcome to look for.
            return HopDecision{scenario, picks.value_or(Picks())};
        });
}

}  // namespace ssbroute::api

// What the answer to a large scenario must have to do with the answers to others (spec/two-routes.md).
#pragma once

#include <array>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "generation/drawing.hpp"
#include "generation/scenario_parts.hpp"
#include "model/error.hpp"
#include "model/outcome.hpp"

namespace ssbroute::conformance {

/// Outcomes as texts, the same for the same outcome.
using Outcomes = std::set<std::string>;

Outcomes outcomes_of(std::vector<Outcome> const& permitted);

/// Other scenarios, and what their answers together say of the one that it is about.
struct Prediction {
    std::vector<generation::ScenarioParts> scenarios;
    std::function<Outcomes(std::vector<Outcomes> const&)> conclude;
};

struct Law {
    std::string_view name;
    std::string_view sentence;
    Prediction (*predict)(generation::ScenarioParts const&);
};

Prediction by_pairs(generation::ScenarioParts const& parts);
Prediction by_arrival(generation::ScenarioParts const& parts);
Prediction by_bystanders(generation::ScenarioParts const& parts);
Prediction by_renaming(generation::ScenarioParts const& parts);
Prediction by_identifier(generation::ScenarioParts const& parts);

inline constexpr std::array laws = {
    Law{"PAIR", "an outcome is permitted if some route permits it when paired with each other route",
        by_pairs},
    Law{"ARRIVAL", "a message sent to its own instance is routed as if it had arrived from outside",
        by_arrival},
    Law{"BYSTANDER", "uninvolved databases that have the service can be considered one at a time",
        by_bystanders},
    Law{"RENAMING", "renaming services, identifiers, ports and dates renames the outcomes in the same way",
        by_renaming},
    Law{"IDENTIFIER", "the choice among routes is the same with and without the conversation's identifier",
        by_identifier}};

/// What somebody permits for a scenario.
using Ask = std::function<Expected<Outcomes>(generation::ScenarioParts const&)>;

/// Whether the answers obey the law.
Expected<bool> holds(Law const& law, generation::ScenarioParts const& parts, Ask const& ask);

/// Gives the sender's table and that of msdb 20 to 50 routes, and the instance up to a dozen databases.
void enlarge(generation::Dice& dice, generation::ScenarioParts& parts);
/// Removes what makes PAIR fail under readings that are not preferred.
void leave_out_exceptions(generation::ScenarioParts& parts);

}  // namespace ssbroute::conformance

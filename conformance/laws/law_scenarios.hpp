// Random scenarios for testing the laws.
//
// A router often has one code path per kind of route and kind of message, so all kinds are about equally
// likely here. Most tables are short, because a fault shows only when its route decides the outcome.
#pragma once

#include <vector>

#include "conformance/generation/drawing.hpp"
#include "conformance/generation/scenario_parts.hpp"

namespace ssbroute::conformance {

/// The scenario has a time and the database msdb. Some scenarios are enlarged or have malformed values.
generation::ScenarioParts draw_for_laws(generation::Dice& dice);

/// Gives the sender's table and that of msdb 16 to 45 routes, and the instance up to a dozen databases.
void enlarge(generation::Dice& dice, generation::ScenarioParts& parts);

/// Names the routes R0, R1 and so on.
void number_routes(std::vector<Route>& routes);

/// Each function adds the feature that one law is about.
namespace provoke {
void lifetimes(generation::Dice& dice, generation::ScenarioParts& parts);
void identified_loops(generation::Dice& dice, generation::ScenarioParts& parts);
void loops(generation::Dice& dice, generation::ScenarioParts& parts);
void disabled_brokers(generation::Dice& dice, generation::ScenarioParts& parts);
void busy_msdb(generation::Dice& dice, generation::ScenarioParts& parts);
void replies(generation::Dice& dice, generation::ScenarioParts& parts);
void dynamic_routes(generation::Dice& dice, generation::ScenarioParts& parts);
void competing_routes(generation::Dice& dice, generation::ScenarioParts& parts);
void similar_names(generation::Dice& dice, generation::ScenarioParts& parts);
void address_in_name(generation::Dice& dice, generation::ScenarioParts& parts);
void bystanders(generation::Dice& dice, generation::ScenarioParts& parts);
void disorder(generation::Dice& dice, generation::ScenarioParts& parts);
void similar_values(generation::Dice& dice, generation::ScenarioParts& parts);
void shared_identifier(generation::Dice& dice, generation::ScenarioParts& parts);
}  // namespace provoke

}  // namespace ssbroute::conformance

// RapidCheck's generators of scenarios. What they generate shrinks towards fewer databases, routes and
// services, absent members and the plainest spelling.
#pragma once

#include <functional>
#include <rapidcheck.h>

#include "conformance/generation/drawing.hpp"
#include "conformance/generation/scenario_parts.hpp"
#include "conformance/generation/simpler.hpp"
#include "support/shrinking_dice.hpp"

namespace ssbroute::testing {

using namespace generation;

rc::Gen<ScenarioParts> scenario_parts(Shape const& shape = {});
/// Scenarios from a custom function. All of a scenario shrinks, and keeps its shape.
rc::Gen<ScenarioParts> scenarios_from(std::function<ScenarioParts(Dice&)> const& draw,
                                      Shape const& shape = {});

/// Routes that meet the names, identifiers and addresses of scenarios with this message.
rc::Gen<Route> routes(Message const& message, Definitions definitions = Definitions::any);
rc::Gen<Message> messages(Shape const& shape = {});

}  // namespace ssbroute::testing

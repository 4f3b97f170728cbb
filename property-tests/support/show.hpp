// How RapidCheck and GoogleTest print a counterexample: as JSON, ready for `ssbroute decide -`.
#pragma once

#include <iosfwd>

#include "conformance/generation/scenario_parts.hpp"

namespace ssbroute::generation {

void showValue(ScenarioParts const& parts, std::ostream& out);

}  // namespace ssbroute::generation

namespace ssbroute {

struct Answer;

// These are found by argument-dependent lookup, so they are in their argument's namespace.
void showValue(Scenario const& scenario, std::ostream& out);
void showValue(Answer const& answer, std::ostream& out);
void showValue(Route const& route, std::ostream& out);
void showValue(Message const& message, std::ostream& out);

}  // namespace ssbroute

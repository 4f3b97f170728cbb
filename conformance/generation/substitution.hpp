// Replaces the values of a scenario wherever they occur.
#pragma once

#include <functional>
#include <string>

#include "conformance/generation/drawing.hpp"
#include "conformance/generation/scenario_parts.hpp"

namespace ssbroute::generation {

/// Visits the conversation's identifier, then those of the routes, then those of the databases.
void for_each_identifier(ScenarioParts& parts, std::function<void(BrokerIdentifier&)> const& visit);

/// Replaces an address in the routes, in the instance's addresses and at the start of the target's name.
void replace_address(ScenarioParts& parts, Address const& from, Address const& to);

void rename_database(ScenarioParts& parts, std::string const& from, std::string const& to);

/// Returns the time that a valid text stands for, and records the text as its spelling.
UtcTime spell_time(ScenarioParts& parts, std::string const& text);

/// Replaces the names, the identifiers, the addresses or the times of a random scenario with those of a
/// catalog entry. Values that compete in the scenario become values that are easily confused.
void use_real_values(Dice& dice, ScenarioParts& parts);

}  // namespace ssbroute::generation

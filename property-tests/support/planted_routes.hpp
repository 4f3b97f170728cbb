// Generators of scenarios with an expired or a copied route in the table that is searched.
#pragma once

#include <cstdint>

#include "support/generators.hpp"

namespace ssbroute::testing {

enum class PlantedRoute : std::uint8_t { any, local, network, mirrored, transport, dynamic_routing };

/// The table's first route is of this kind and has expired. It would nearly always matter if it were live.
rc::Gen<ScenarioParts> scenarios_with_expired(PlantedRoute kind);
bool first_route_would_matter_if_live(ScenarioParts const& scenario);

/// The copy has another name, and may spell its addresses and identifier differently.
rc::Gen<ScenarioParts> scenarios_with_copied_route();

/// The table's first route is live, and usually competes with a route to another address.
rc::Gen<ScenarioParts> scenarios_with_competing_routes();
/// Adds up to three copies of the table's first route, if it is live. A copy may differ in its name, its
/// unexpired lifetime, the spelling of its address and identifier, and which mirror it names.
ScenarioParts with_identical_routes(ScenarioParts scenario);

}  // namespace ssbroute::testing

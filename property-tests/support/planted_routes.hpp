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

}  // namespace ssbroute::testing

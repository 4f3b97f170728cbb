// Our conventions about values, on which correct implementations can differ (spec/routing.md, "Conventions").
#pragma once

#include <string_view>

#include "conformance/generation/scenario_parts.hpp"
#include "delivery/timeline/timeline.hpp"

namespace ssbroute::generation {

/// The id of the first convention that the scenario needs, which makes it optional. Empty if it is required.
///
/// A value counts even if no rule reads it, because an implementation may reject it while loading.
std::string_view convention_of(ScenarioParts const& parts);
/// Looks only at the initial configuration of each instance.
std::string_view convention_of(delivery::Timeline const& timeline);

/// Replaces the identifiers, addresses and routes that would make a random scenario optional. This can change
/// its outcomes. Names and times are kept, so a few results are still optional.
void avoid_conventions(ScenarioParts& parts);

}  // namespace ssbroute::generation

// Transformations that move a case to another context: another direction, sender, identifier or instance.
#pragma once

#include <vector>

#include "conformance/derived/mutable_case.hpp"
#include "conformance/derived/route_kind.hpp"

namespace ssbroute::conformance::derivation {

/// Alternative transformations of one aspect of a case.
using Dimension = std::vector<Transformation>;

/// The dimensions that can change a case's path through the rules, in the order of application.
std::vector<Dimension> const& main_dimensions();

/// The dimensions that must make no difference to the path through the rules.
std::vector<Dimension> const& neutral_dimensions();

Transformation forwarding_off();

/// Turns an incoming message into one that this instance sends to itself, by a route of this kind.
Transformation sent_to_own_address(RouteKind const& kind);

}  // namespace ssbroute::conformance::derivation

// Sending on a message whose chosen route does not say LOCAL.
#pragma once

#include <optional>

#include "model/outcome.hpp"
#include "model/route.hpp"
#include "routing/decision.hpp"

namespace ssbroute::routing {

/// FORWARD-1, TRANSPORT-1 and -2, LOOP-1, SEND-1, FORWARD-2.
Outcome send_on(Decision const& decision, Route const& chosen);

/// The identifier with which an outgoing message arrives, here (LOOP-1) or at the next instance (SEND-1).
std::optional<BrokerIdentifier> identifier_on_leaving(std::optional<BrokerIdentifier> const& of_message,
                                                      std::optional<BrokerIdentifier> const& of_route,
                                                      Arbiter& arbiter);

}  // namespace ssbroute::routing

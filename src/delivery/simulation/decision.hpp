// One routing decision in the simulator.
#pragma once

#include "delivery/simulation/moment.hpp"

namespace ssbroute::delivery {

/// Routes `flight` at its current instance, and acts on the outcome.
void decide(Moment& now, Flight flight);

/// The `Message` that represents `flight` in a decision.
Message message_of(Moment& now, Flight const& flight);

}  // namespace ssbroute::delivery

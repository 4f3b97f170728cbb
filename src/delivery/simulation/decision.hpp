// An instance decides about what has come to it.
#pragma once

#include "delivery/simulation/moment.hpp"

namespace ssbroute::delivery {

/// What the instance where `flight` is does with it.
void decide(Moment& now, Flight flight);

/// The message that a decision is asked about.
Message message_of(Moment& now, Flight const& flight);

}  // namespace ssbroute::delivery

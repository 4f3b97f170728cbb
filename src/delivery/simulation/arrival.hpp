// The arrival of a message, an acknowledgement or an error in a database.
#pragma once

#include <string>

#include "delivery/simulation/moment.hpp"

namespace ssbroute::delivery {

/// Delivers `flight` to a database of its current instance.
void arrive(Moment& now, Flight const& flight, std::string const& database);

/// Sends the acknowledgement of a message from its recipient `by`.
void acknowledge(Moment& now, MessageNumber number, Participant const& by);

}  // namespace ssbroute::delivery

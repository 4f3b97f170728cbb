// What becomes of a message, an acknowledgement or an error that has got to a database.
#pragma once

#include <string>

#include "delivery/simulation/moment.hpp"

namespace ssbroute::delivery {

/// `flight` is delivered to a database of the instance where it is.
void arrive(Moment& now, Flight const& flight, std::string const& database);

/// Whoever has received the message acknowledges it.
void acknowledge(Moment& now, MessageNumber number, Participant const& by);

}  // namespace ssbroute::delivery

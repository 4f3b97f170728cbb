// Transmission to the next instance, with retries and resends.
#pragma once

#include <optional>

#include "delivery/simulation/moment.hpp"
#include "model/address.hpp"

namespace ssbroute::delivery {

/// Records a discard and returns true if the copy is past its lifetime. The caller releases the copy.
bool discard_if_expired(Moment& now, Flight const& flight);

/// Transmits `flight` to `address`. On a mirrored route, it goes to the partner that is the principal.
void pass_on(Moment& now, Flight flight, ObservationKind kind, Address const& address,
             std::optional<Address> const& mirror);

/// After a transmission, the sender keeps its message until it is acknowledged. A forwarder keeps nothing.
void schedule_resend(Moment& now, Flight flight);
/// Schedules a retry after a failed attempt. The sender holds a message in its transmission queue, and a
/// forwarder holds it in memory. Acknowledgements and errors are not retried.
void schedule_retry(Moment& now, Flight flight);

}  // namespace ssbroute::delivery

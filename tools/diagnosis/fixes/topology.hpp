// Chooses the address of a new route, following the connections that the estate already uses.
#pragma once

#include <optional>
#include <string>

#include "diagnosis/walk/trip_hop.hpp"

namespace ssbroute::diagnosis {

struct NextAddress {
    /// Empty if the input does not name the next server.
    std::optional<Address> address = {};

    std::string note = {};
};

NextAddress next_address(TripHop const& at, Site const& destination);

/// Whether the server is set up to pass this conversation's messages on, even if it fails to.
bool acts_as_forwarder(TripHop const& at, ServerId server);

}  // namespace ssbroute::diagnosis

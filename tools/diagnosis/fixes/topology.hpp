// Chooses the address of a new route, following the connections that the estate already uses.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "diagnosis/walk/trip_hop.hpp"

namespace ssbroute::diagnosis {

struct NextAddress {
    /// Empty if the input does not name the next server.
    std::optional<Address> address = {};
    /// Only for a mirrored database whose partner is given.
    std::optional<Address> mirror_address = {};
    std::vector<std::string> notes = {};
};

NextAddress next_address(TripHop const& at, Site const& destination, bool may_add_mirror);

/// Whether the server is set up to pass this conversation's messages on, even if it fails to.
bool acts_as_forwarder(TripHop const& at, ServerId server);

}  // namespace ssbroute::diagnosis

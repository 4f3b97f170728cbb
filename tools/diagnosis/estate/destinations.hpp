// Which databases a message is meant for, and which server answers for them at an address.
#pragma once

#include <optional>
#include <vector>

#include "diagnosis/estate/estate.hpp"

namespace ssbroute::diagnosis {

struct Addressee {
    ServiceName service;
    /// From the message, or else from the route that it takes.
    std::optional<BrokerIdentifier> identifier = {};
    /// Known for acknowledgements and replies, which go to the sender.
    std::optional<Site> site = {};
};

struct Destinations {
    /// Databases with a disabled broker are included only if there is no other. Standbys never are.
    std::vector<Site> sites = {};
    /// The sites have the service, but none is known to have the identifier.
    bool is_guess = false;
};

Destinations destinations_of(Estate const& estate, Addressee const& addressee);

/// A connection that a server tries to open.
struct Link {
    Address address;
    /// Empty if the address belongs to no given server.
    std::optional<HostMatch> to = {};
    /// Another server with the same alias that listens on a different port, if their roles are not known.
    std::optional<ServerId> replica_on_other_port = {};
    /// For a listener whose primary replica is not known: `secondary` if every given replica is one, or else
    /// `unknown`.
    ListenerRole given_replicas = ListenerRole::none;
};

/// Where a message goes that is sent to one address, or to a mirrored pair. A listener leads to the
/// primary replica of its group. Among mirroring partners, or servers that share an alias but have no known
/// roles, the one with the active database answers. If the input does not say which one that is, each gets a
/// link.
std::vector<Link> links_to(Estate const& estate, ServerId from, std::vector<Address> const& addresses,
                           Addressee const& addressee);

/// Whether the server forwards messages and does not host the addressee. It cannot be the principal of a
/// mirrored route (MIRROR-2).
bool only_forwards(Estate const& estate, ServerId server, Addressee const& addressee);

}  // namespace ssbroute::diagnosis

// The servers that scripts and exports tell of, as one network.
#pragma once

#include <string>
#include <vector>

#include "delivery/simulation/timeline.hpp"
#include "import/import.hpp"
#include "model/error.hpp"

namespace ssbroute::api {

/// Another name of a server, such as that of a listener.
struct OtherName {
    std::string host;
    std::string server;
};

/// An address that is of none of the servers, and the first route that has it.
struct AddressElsewhere {
    Address address;
    std::string server;
    std::string database;
    std::string route;
};

struct ImportedNetwork {
    /// What `delivery::Timeline` is made of, and `delivery::trace_route` follows a message over.
    std::vector<delivery::InstanceSetup> instances;
    /// What the files do not say: a sentence each.
    std::vector<std::string> assumed;
    std::vector<AddressElsewhere> elsewhere;
};

/// Each server can be reached by its name, by its other names, and, from itself, as `localhost`, `127.0.0.1`
/// and `[::1]`. Where the port of its endpoint is not given it is taken to be 4022. A route to
/// `store.example.com` leads to the server `store` if there is no other of that name. An Error if another
/// name is of no server.
Expected<ImportedNetwork> network_of(formats::Import const& import,
                                     std::vector<OtherName> const& other_names = {});

}  // namespace ssbroute::api

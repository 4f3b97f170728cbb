// The messages that `lint` generates to test routes.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/estate/estate.hpp"

namespace ssbroute::diagnosis {

struct Probe {
    Conversation conversation;
    /// The routes that take it to another given server. If there are none, it only serves to find a fix.
    std::vector<std::string> routes = {};
    /// It is blocked on the way to its service.
    bool is_blocked = false;
    /// The databases that receive it.
    std::set<Site> targets = {};
    /// The last server that it reaches.
    ServerId last_server = 0;
};

/// Returns a probe for each service and identifier whose routes lead to a given server, need an endpoint that
/// is down, or are the subject of a finding.
std::vector<Probe> probes_for(Estate const& estate, std::vector<Diagnostic> const& findings);

/// The indexes of the blocked probes whose destination has a blocked probe toward their own database.
std::set<std::size_t> broken_both_ways(Estate const& estate, std::vector<Probe> const& probes);

}  // namespace ssbroute::diagnosis

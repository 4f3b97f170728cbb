// The messages that `lint` generates to test routes.
#pragma once

#include <string>
#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/estate/estate.hpp"

namespace ssbroute::diagnosis {

struct Probe {
    Conversation conversation;
    /// The routes that take it to another given server. If there are none, it only serves to find a fix.
    std::vector<std::string> routes = {};
};

/// Returns a probe for each service and identifier whose routes lead to a given server, need an endpoint that
/// is down, or are the subject of a finding.
std::vector<Probe> probes_for(Estate const& estate, std::vector<Diagnostic> const& findings);

}  // namespace ssbroute::diagnosis

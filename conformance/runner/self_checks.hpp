// Checks that run before the first case: the implementation speaks the protocol, and the suite can fail it.
#pragma once

#include <string>
#include <vector>

#include "conformance/protocol/implementation.hpp"
#include "conformance/results/report.hpp"

namespace ssbroute::conformance {

struct SelfChecks {
    Identity implementation;
    std::vector<Check> checks;
};

/// Runs `handshake`, `canary` (an impossible case must fail), `string-id` (a string id is returned unchanged)
/// and `unknown-request` (it is rejected, and the next request is answered). Runs fewer if the run is
/// stopped. Returns a Fault if the handshake fails.
OrFault<SelfChecks> run_self_checks(std::string const& command, Implementation::Limits const& limits,
                                    Stop const& stop, Subject subject);

}  // namespace ssbroute::conformance

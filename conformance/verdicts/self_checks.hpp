// Checks before the first case: that the implementation speaks the protocol, and that the suite is not
// fooled.
#pragma once

#include <string>
#include <vector>

#include "conformance/reports/report.hpp"
#include "conformance/runner/implementation.hpp"

namespace ssbroute::conformance {

struct SelfChecks {
    Identity implementation;
    std::vector<Check> checks;
};

/// `handshake`: it says who it is. `canary`: a case that nobody can pass is not passed. `string-id`: an id
/// that is a string comes back as it was. `unknown-request`: what is no request is refused, and the next
/// question answered. Fewer checks if the run is stopped. A Fault if there is no handshake: then nothing can
/// be asked.
OrFault<SelfChecks> run_self_checks(std::string const& command, Implementation::Limits const& limits,
                                    Stop const& stop, Subject subject);

}  // namespace ssbroute::conformance

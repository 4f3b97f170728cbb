// ssbroute conform --laws.
#pragma once

#include <string>
#include <vector>

#include "cli/exit_status.hpp"
#include "conformance/runner/runner.hpp"

namespace ssbroute::cli {

ExitStatus check_laws(std::vector<std::string> const& implementations, conformance::RunOptions const& options,
                      conformance::Stop const& stop);

}  // namespace ssbroute::cli

// Warnings about implementations that did not exit cleanly.
#pragma once

#include "conformance/protocol/exit_log.hpp"

namespace ssbroute::cli {

/// Prints one warning per implementation to standard error.
void warn_of_unclean_exits(conformance::ExitLog const& exits);

/// The line that qualifies a pass. Empty if the implementation exited cleanly.
std::string exit_caveat_line(conformance::ExitLog const& exits, std::string const& command);

}  // namespace ssbroute::cli

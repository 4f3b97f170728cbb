// Warnings about implementations that did not exit cleanly.
#pragma once

#include "conformance/protocol/exit_log.hpp"

namespace ssbroute::cli {

/// Prints one warning per implementation to standard error.
void warn_of_unclean_exits(conformance::ExitLog const& exits);

}  // namespace ssbroute::cli

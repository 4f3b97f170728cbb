// Ctrl-C ends a run, not the program.
#pragma once

#include "conformance/protocol/stop.hpp"

namespace ssbroute::cli {

/// From now on SIGINT, SIGTERM and SIGHUP request this stop. A second SIGINT ends the program and
/// its children at once.
conformance::Stop& stop_on_interrupt();

/// Undoes `stop_on_interrupt`: these signals end the program again.
void exit_on_interrupt();

}  // namespace ssbroute::cli

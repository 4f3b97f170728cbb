// What a command says to whoever started it.
#pragma once

namespace ssbroute::cli {

/// The program's exit status.
enum class ExitStatus {
    done = 0,
    /// The answer is a failure: a disagreement was found, a suite failed.
    failure = 1,
    /// Unusable input or arguments.
    unusable = 2,
    /// The reader of standard output stopped early. Shells report this status for SIGPIPE.
    broken_pipe = 141,
};

}  // namespace ssbroute::cli

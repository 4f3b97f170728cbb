// Records how the processes of a run failed to exit cleanly.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <vector>

namespace ssbroute::conformance {

/// In the order in which a warning lists them.
enum class ExitProblem : std::uint8_t { failure, ignored_end_of_input, ignored_sigterm, late_output };

struct UncleanExit {
    /// Completes the sentence "the implementation ...".
    std::string description;
    std::string error_tail = {};
};

/// Thread-safe, because all jobs and phases of a run share one log.
class ExitLog {
public:
    /// Keeps the first instance of each problem of a command.
    void record(std::string const& command, ExitProblem problem, UncleanExit unclean);
    [[nodiscard]] bool has(std::string const& command, ExitProblem problem) const;

    /// The commands that had a problem.
    [[nodiscard]] std::vector<std::string> commands() const;
    /// One line with all problems of a command, followed by the indented end of standard error. The text is
    /// printable. Empty if the command had no problem.
    [[nodiscard]] std::string warning(std::string const& command) const;

private:
    mutable std::mutex mutex_;
    std::map<std::string, std::map<ExitProblem, UncleanExit>> problems_;
};

}  // namespace ssbroute::conformance

// One sqlcmd process that exports one server.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "diagnosis/cli/live/live_servers.hpp"
#include "io/system/child.hpp"

namespace ssbroute::cli {

/// The destructor kills the process.
class SqlcmdRun {
public:
    /// The query and its result pass through files, because some versions of sqlcmd use Unicode only for
    /// files.
    static Expected<SqlcmdRun> start(std::string const& server, LiveOptions const& options,
                                     std::string const& query_file, std::string const& output_file);

    /// Waits briefly. Returns the export or the failure once sqlcmd has exited or timed out.
    std::optional<Expected<std::string>> poll();

private:
    SqlcmdRun(system::Child child, std::string output_file, std::chrono::seconds timeout);

    bool read_console();
    Expected<std::string> result();

    system::Child child_;
    std::string output_file_;
    std::chrono::seconds timeout_;
    std::chrono::steady_clock::time_point started_ = std::chrono::steady_clock::now();
    std::string console_;
};

}  // namespace ssbroute::cli

// ssbroute import: scripts and exports to instances.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "cli/exit_status.hpp"
#include "diagnosis/cli/options/import_options.hpp"

namespace ssbroute::cli {

class ImportCommand {
public:
    explicit ImportCommand(CLI::App& program);
    [[nodiscard]] bool chosen() const { return command_->parsed(); }
    /// `done` wherever a result is printed, whatever is remarked on the input.
    [[nodiscard]] ExitStatus run() const;

private:
    CLI::App* command_;
    ImportOptions options_;
    std::string emitted_;                   // empty: the import itself
    std::vector<std::string> route_hosts_;  // OLD=NEW
    bool keeps_hosts_ = false;
    bool queries_ = false;
};

}  // namespace ssbroute::cli

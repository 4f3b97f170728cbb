// ssbroute diff: which messages two configurations treat differently.
#pragma once

#include <CLI/CLI.hpp>
#include <string>

#include "cli/exit_status.hpp"
#include "diagnosis/cli/options/import_options.hpp"
#include "oracle/limits.hpp"

namespace ssbroute::cli {

class Diff {
public:
    explicit Diff(CLI::App& program);
    [[nodiscard]] bool chosen() const { return command_->parsed(); }
    /// `failure` if they differ.
    [[nodiscard]] ExitStatus run() const;

private:
    CLI::App* command_;
    std::string first_;
    std::string second_;
    bool json_ = false;
    bool contested_ = false;
    Limits limits_;
    ImportOptions options_;
};

}  // namespace ssbroute::cli

// ssbroute check-decisions: judges the outcomes in decision logs.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "cli/exit_status.hpp"
#include "cli/options/profile_options.hpp"
#include "oracle/limits.hpp"

namespace ssbroute::cli {

class CheckDecisions {
public:
    explicit CheckDecisions(CLI::App& program);
    [[nodiscard]] bool chosen() const { return command_->parsed(); }
    [[nodiscard]] ExitStatus run() const;

private:
    CLI::App* command_;
    std::vector<std::string> files_;
    bool json_ = false;
    bool optional_ = false;
    ProfileOptions options_;
    Limits limits_;
};

}  // namespace ssbroute::cli

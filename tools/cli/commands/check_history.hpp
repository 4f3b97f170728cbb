// ssbroute check-history: whether a recorded history is permitted.
#pragma once

#include <CLI/CLI.hpp>
#include <string>

#include "cli/exit_status.hpp"
#include "cli/options/profile_options.hpp"
#include "delivery/judge/judge.hpp"

namespace ssbroute::cli {

class CheckHistory {
public:
    explicit CheckHistory(CLI::App& program);
    [[nodiscard]] bool chosen() const { return command_->parsed(); }
    [[nodiscard]] ExitStatus run() const;

private:
    CLI::App* command_;
    std::string file_;
    bool merges_logs_ = false;
    bool strict_ = true;
    bool json_ = false;
    delivery::JudgeOptions judge_;
    ProfileOptions options_;
};

}  // namespace ssbroute::cli

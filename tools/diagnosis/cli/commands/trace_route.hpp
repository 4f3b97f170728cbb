// ssbroute trace-route: one message, end to end, and the reply back.
#pragma once

#include <CLI/CLI.hpp>
#include <string>

#include "cli/exit_status.hpp"
#include "cli/options/profile_options.hpp"
#include "diagnosis/cli/options/network_input.hpp"

namespace ssbroute::cli {

class TraceRoute {
public:
    explicit TraceRoute(CLI::App& program);
    [[nodiscard]] bool chosen() const { return command_->parsed(); }
    [[nodiscard]] ExitStatus run() const;

private:
    [[nodiscard]] Expected<delivery::Conversation> conversation(delivery::Timeline const& timeline,
                                                                std::string const& from) const;

    [[nodiscard]] ExitStatus print_failures(Network const& network, UtcTime at,
                                            delivery::ProfileOverTime const& profile) const;

    CLI::App* command_;
    NetworkInput input_;
    std::string what_if_;
    std::string from_;
    std::string to_;
    std::string from_service_;
    std::string identifier_;
    std::string conversation_;
    std::string at_;
    bool json_ = false;
    ProfileOptions options_;
};

}  // namespace ssbroute::cli

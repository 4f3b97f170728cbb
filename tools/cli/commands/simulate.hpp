// ssbroute simulate: conversations over time and instances.
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/exit_status.hpp"
#include "cli/options/diagram_file.hpp"
#include "cli/options/profile_options.hpp"
#include "cli/options/timeline_input.hpp"
#include "cli/text/output.hpp"
#include "delivery/simulation/histories.hpp"

namespace ssbroute::cli {

class Simulate {
public:
    explicit Simulate(CLI::App& program,
                      std::unique_ptr<TimelineInput> input = std::make_unique<TimelineFile>());
    [[nodiscard]] bool chosen() const { return command_->parsed(); }
    [[nodiscard]] ExitStatus run() const;

private:
    // A timeline, or what is sent in some of its conversations.
    struct Asked {
        NamedTimeline named;
        std::vector<std::string> conversations = {};  // empty: all of them
        std::optional<std::size_t> only = std::nullopt;
    };

    [[nodiscard]] Expected<std::vector<NamedTimeline>> timelines() const;
    [[nodiscard]] Expected<std::vector<Asked>> asked() const;
    [[nodiscard]] ExitStatus run_all(Asked const& asked, delivery::ProfileOverTime const& profile,
                                     Output& output) const;
    [[nodiscard]] ExitStatus run_one(Asked const& asked, delivery::ProfileOverTime const& profile,
                                     Output& output) const;
    [[nodiscard]] ExitStatus draw(delivery::Timeline const& timeline, delivery::History const& history) const;

    CLI::App* command_;
    std::unique_ptr<TimelineInput> input_;
    std::string case_;
    std::string conversation_;
    bool all_ = false;
    bool json_ = false;
    std::optional<std::uint64_t> seed_;
    DiagramFile diagram_;
    delivery::Bounds bounds_;
    ProfileOptions options_;
};

}  // namespace ssbroute::cli

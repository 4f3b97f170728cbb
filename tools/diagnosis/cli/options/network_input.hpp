// The input of simulate and trace-route: a timeline, or the scripts and exports of several servers.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "cli/options/timeline_input.hpp"
#include "delivery/timeline/timeline.hpp"
#include "diagnosis/cli/options/estate_options.hpp"
#include "model/error.hpp"

namespace ssbroute::cli {

class NetworkInput final : public TimelineInput {
public:
    /// Adds `TIMELINE`, `--instance`, `--alias` and the import options.
    void add_to(CLI::App& command, std::string const& what) override;
    [[nodiscard]] bool is_given() const override {
        return !estate_.import.files.empty() || !estate_.import.files_of_instances.empty();
    }

    /// One timeline per case of a golden group, or else the single timeline of the input. Assumptions about
    /// scripts and exports are reported on standard error.
    [[nodiscard]] Expected<std::vector<NamedTimeline>> timelines() const override;
    /// For a golden group, returns the base timeline that its cases vary. Changes `origin`, a
    /// `[SERVER/]DATABASE`, to use the timeline's name for the server.
    [[nodiscard]] Expected<NamedTimeline> timeline(std::string& origin) const;

private:
    [[nodiscard]] Expected<std::vector<NamedTimeline>> read(GroupPart part, std::string& origin) const;
    [[nodiscard]] Expected<delivery::Timeline> network(std::vector<formats::InstanceSources> const& sources,
                                                       std::string& origin) const;

    EstateOptions estate_;
};

}  // namespace ssbroute::cli

// What a command about several instances is given: a timeline, or the scripts and exports of servers.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "cli/options/estate_options.hpp"
#include "delivery/simulation/timeline.hpp"
#include "model/error.hpp"

namespace ssbroute::cli {

/// A timeline of a file, and the case of a golden group that it belongs to; empty: it belongs to none.
struct NamedTimeline {
    std::string id;
    std::string title;
    delivery::Timeline timeline;
};

class NetworkInput {
public:
    /// `TIMELINE`, `--instance`, `--alias`, and how scripts and exports are read.
    void add_to(CLI::App& command, std::string const& what);

    /// That of each case of a golden group, or the one that is given otherwise. What scripts and exports
    /// leave open is told on standard error.
    [[nodiscard]] Expected<std::vector<NamedTimeline>> timelines() const;
    /// Of a golden group the timeline that its cases vary.
    [[nodiscard]] Expected<delivery::Timeline> timeline() const;

private:
    [[nodiscard]] Expected<std::vector<NamedTimeline>> read(bool in_cases) const;
    [[nodiscard]] Expected<delivery::Timeline> network(
        std::vector<formats::InstanceSources> const& sources) const;

    EstateOptions estate_;
};

}  // namespace ssbroute::cli

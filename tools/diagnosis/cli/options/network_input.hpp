// The input of simulate and trace-route: a timeline, or the scripts and exports of several servers.
#pragma once

#include <CLI/CLI.hpp>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "cli/options/timeline_input.hpp"
#include "delivery/timeline/timeline.hpp"
#include "diagnosis/cli/options/estate_options.hpp"
#include "diagnosis/estate/estate.hpp"
#include "model/error.hpp"

namespace ssbroute::cli {

struct Network {
    delivery::Timeline timeline;
    /// Unset if the input is a timeline.
    std::optional<diagnosis::Estate> estate = {};
    /// The estate's conversation behind each of the timeline's.
    std::vector<diagnosis::Conversation const*> conversations = {};
};

class NetworkInput final : public TimelineInput {
public:
    /// Adds `TIMELINE`, `--instance`, `--alias` and the import options.
    void add_to(CLI::App& command, std::string const& what) override;
    [[nodiscard]] bool is_given() const override {
        return !estate_.import.files.empty() || !estate_.import.files_of_instances.empty();
    }

    /// One timeline per case of a golden group, or else the single timeline of the input. Conversations whose
    /// paths the scripts and exports do not determine are left out. They are reported on standard error, with
    /// the assumptions.
    [[nodiscard]] Expected<std::vector<NamedTimeline>> timelines() const override;
    /// For a golden group, returns the base timeline that its cases vary. Changes `origin`, a
    /// `[SERVER/]DATABASE`, to use the timeline's name for the server.
    [[nodiscard]] Expected<Network> network(std::string& origin) const;

private:
    using Input = std::variant<std::vector<NamedTimeline>, diagnosis::Estate>;
    [[nodiscard]] Expected<Input> read(GroupPart part) const;

    EstateOptions estate_;
};

}  // namespace ssbroute::cli

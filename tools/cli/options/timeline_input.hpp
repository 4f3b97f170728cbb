// The input of simulate: a timeline or a group of golden timelines.
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "delivery/timeline/timeline.hpp"
#include "io/source.hpp"
#include "model/error.hpp"

namespace ssbroute::cli {

/// A timeline with the id and title of its golden case. Both are empty if it is not from a golden group.
struct NamedTimeline {
    std::string id;
    std::string title;
    delivery::Timeline timeline;
};

/// Whether a golden group gives one timeline per case, or only the base timeline that its cases vary.
enum class GroupPart : std::uint8_t { cases, base };

Expected<std::vector<NamedTimeline>> timelines_in(formats::Source const& source, GroupPart part);
/// The built-in timelines that `wanted` selects, or all if it selects none. They include the derived ones if
/// it starts with `derived/`.
Expected<std::vector<NamedTimeline>> built_in_timelines(std::string const& wanted);

class TimelineInput {
public:
    virtual ~TimelineInput() = default;

    /// Adds the positional argument `TIMELINE`, described by `what`, and any options for reading it.
    virtual void add_to(CLI::App& command, std::string const& what) = 0;
    [[nodiscard]] virtual bool is_given() const = 0;
    [[nodiscard]] virtual Expected<std::vector<NamedTimeline>> timelines() const = 0;
};

/// Reads one JSON file.
class TimelineFile final : public TimelineInput {
public:
    void add_to(CLI::App& command, std::string const& what) override;
    [[nodiscard]] bool is_given() const override { return !file_.empty(); }
    [[nodiscard]] Expected<std::vector<NamedTimeline>> timelines() const override;

private:
    std::string file_;
};

}  // namespace ssbroute::cli

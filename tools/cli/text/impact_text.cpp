#include "cli/text/impact_text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <string_view>

#include "text/phrases.hpp"

namespace ssbroute::cli {

std::string impact_text(conformance::ReadingImpact const& impact) {
    auto const& reading = impact.reading;
    auto text =
        fmt::format("\nImpact of adopting `{}`:\n  Required golden {} that change: {}\n  Optional ones: {}\n",
                    reading.answers[1], impact.is_over_time() ? "timelines" : "cases",
                    impact.required_count(), impact.changed.size() - impact.required_count());
    if (impact.passages().empty())
        return text + (impact.is_over_time() ? "  No timeline based on Microsoft's examples changes.\n"
                                             : "  No outcome in Microsoft's examples changes.\n");
    for (auto const& one : impact.changed) {
        if (one.passage.empty()) continue;
        text += fmt::format("\n  {}{}  {}\n", impact.is_over_time() ? "Based on " : "", one.passage, one.id);
        text += fmt::format("    with `{}` (preferred): {}\n    with `{}`: {}\n", reading.answers[0],
                            one.results[0], reading.answers[1], one.results[1]);
        if (!one.departure.empty()) text += fmt::format("    {}\n", one.departure);
    }
    return text;
}

std::string impact_table(std::span<conformance::ReadingImpact const> impacts) {
    auto const row = [](std::string_view reading, std::string_view cases, std::string_view examples) {
        return fmt::format("{:<35}  {:<26}  {}\n", reading, cases, examples);
    };
    auto text = row("reading", "required cases that change", "examples that change");
    for (auto const& impact : impacts) {
        auto const count = impact.required_count();
        auto const passages = impact.passages();
        text += row(impact.reading.id,
                    impact.is_over_time() ? counted(count, "timeline", "timelines")
                                          : counted(count, "decision", "decisions"),
                    passages.empty() ? "none"
                                     : fmt::format("{}{}", impact.is_over_time() ? "timelines based on " : "",
                                                   fmt::join(passages, "; ")));
    }
    return text;
}

}  // namespace ssbroute::cli

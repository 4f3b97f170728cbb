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
    if (impact.passages().empty()) text += "  No outcome in Microsoft's examples changes.\n";
    for (auto const& one : impact.changed) {
        // No timeline transcribes a passage, so the first one illustrates the reading.
        if (impact.is_over_time() ? &one != &impact.changed.front() : one.passage.empty()) continue;
        text += fmt::format("\n  {}  {}\n", impact.is_over_time() ? "For example" : one.passage, one.id);
        text += fmt::format("    with `{}` (preferred): {}\n    with `{}`: {}\n", reading.answers[0],
                            one.results[0], reading.answers[1], one.results[1]);
        for (auto const& remark : {one.departure, one.contradiction})
            if (!remark.empty()) text += fmt::format("    {}\n", remark);
    }
    return text;
}

std::string impact_table(std::span<conformance::ReadingImpact const> impacts,
                         std::set<std::string_view> const& reported_to_differ) {
    auto const row = [](std::string_view reading, std::string_view cases, std::string_view examples) {
        return fmt::format("{:<35}  {:<26}  {}\n", reading, cases, examples);
    };
    std::string changing_examples = "\nReadings that change one of Microsoft's examples:\n";
    std::string reported = "\nReadings on which servers are reported to differ from the preferred answer:\n";
    std::string others = "\nOther readings:\n";
    for (auto const& impact : impacts) {
        auto const count = impact.required_count();
        auto const cases = impact.is_over_time() ? counted(count, "timeline", "timelines")
                                                 : counted(count, "decision", "decisions");
        if (auto const passages = impact.passages(); !passages.empty())
            changing_examples += row(impact.reading.id, cases, fmt::format("{}", fmt::join(passages, "; ")));
        else
            (reported_to_differ.contains(impact.reading.id) ? reported : others) +=
                row(impact.reading.id, cases, "none");
    }
    return row("reading", "required cases that change", "examples that change") + changing_examples +
           reported + others;
}

}  // namespace ssbroute::cli

#include "formats/json/own_formats.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <fmt/format.h>
#include <string>

#include "formats/json/outline.hpp"

namespace ssbroute::formats {
namespace {

struct FormatSignature {
    OwnFormat format;
    /// Top-level members that identify the format. Unused entries are empty.
    std::array<std::string_view, 3> members;
    std::string_view description;
    /// Empty if no command reads the format.
    std::string_view commands = {};
};

constexpr std::string_view diagnosis_commands = "`ssbroute where` or `ssbroute lint`";
constexpr std::string_view timeline_commands = "`ssbroute simulate`";

// The first match decides, so a format precedes those whose members it shares.
constexpr std::array format_signatures = {
    FormatSignature{
        OwnFormat::import, {"ssbroute_import"}, "the output of `ssbroute import`", diagnosis_commands},
    FormatSignature{
        OwnFormat::report, {"ssbroute_report"}, "a conformance report", "`ssbroute report merge`"},
    FormatSignature{
        OwnFormat::server_export, {"server_properties"}, "an export of a server", diagnosis_commands},
    FormatSignature{OwnFormat::server_export, {"sys"}, "an export of a server", diagnosis_commands},
    FormatSignature{OwnFormat::command_result, {"verdict", "message"}, "the output of `ssbroute where`"},
    FormatSignature{OwnFormat::step_log,
                    {"at", "what"},
                    "a broker's log without its timeline",
                    "`jq -s '{timeline:.[0],history:.[1:]}' timeline.json *.jsonl` to make a recording for "
                    "`ssbroute check-history`"},
    FormatSignature{OwnFormat::scenario, {"instance", "message"}, "a scenario", "`ssbroute decide`"},
    FormatSignature{OwnFormat::timeline_group,
                    {"group", "timeline"},
                    "a group of golden timelines",
                    "`ssbroute simulate` or `ssbroute conform --timelines --cases`"},
    FormatSignature{OwnFormat::golden_group,
                    {"group", "cases"},
                    "a group of golden cases",
                    "`ssbroute decide` or `ssbroute conform --cases`"},
    // `decide` reads a log with ids as a list of cases.
    FormatSignature{OwnFormat::decision_lines,
                    {"id", "scenario", "outcome"},
                    "a decision log",
                    "`ssbroute check-decisions`"},
    FormatSignature{
        OwnFormat::decision_log, {"scenario", "outcome"}, "a decision log", "`ssbroute check-decisions`"},
    FormatSignature{OwnFormat::decision_lines,
                    {"id", "scenario"},
                    "a list of cases, one per line",
                    "`ssbroute decide` or `ssbroute conform --cases`"},
    FormatSignature{OwnFormat::timeline_lines,
                    {"id", "timeline"},
                    "a list of timeline cases, one per line",
                    "`ssbroute conform --timelines --cases`"},
    FormatSignature{
        OwnFormat::recording, {"timeline", "history"}, "a recorded history", "`ssbroute check-history`"},
    FormatSignature{OwnFormat::timeline, {"timeline"}, "a timeline", timeline_commands},
    FormatSignature{OwnFormat::timeline, {"instances", "start"}, "a timeline", timeline_commands},
    FormatSignature{OwnFormat::timeline, {"instances", "conversations"}, "a timeline", timeline_commands},
    FormatSignature{OwnFormat::timeline, {"instances", "events"}, "a timeline", timeline_commands},
    FormatSignature{OwnFormat::import, {"instances"}, "the output of `ssbroute import`", diagnosis_commands},
    FormatSignature{OwnFormat::command_result, {"findings"}, "the output of `ssbroute lint`"},
    FormatSignature{OwnFormat::scenario, {"instance"}, "a scenario", "`ssbroute decide`"},
    FormatSignature{OwnFormat::instance, {"databases"}, "a server's configuration", diagnosis_commands},
    FormatSignature{OwnFormat::profile, {"readings"}, "a profile", "`ssbroute conform --profile`"},
};

constexpr FormatSignature known_failures_signature{
    OwnFormat::known_failures, {}, "a list of known failures", "`ssbroute conform --known`"};

// `conform --update-known` writes comments, and then a line that starts with `complete`.
bool is_known_failures_file(std::string_view text) {
    while (text.starts_with('#')) text.remove_prefix(std::min(text.find('\n'), text.size() - 1) + 1);
    return text.starts_with("complete decisions") || text.starts_with("complete timelines");
}

FormatSignature const* signature_of(std::string_view text) {
    if (is_known_failures_file(text)) return &known_failures_signature;
    auto const names = outline_of(text).names;
    auto const is_present = [&](std::string_view name) { return name.empty() || names.contains(name); };
    for (auto const& signature : format_signatures)
        if (std::all_of(signature.members.begin(), signature.members.end(), is_present)) return &signature;
    return nullptr;
}

}  // namespace

std::optional<OwnFormat> own_format(std::string_view text) {
    auto const* signature = signature_of(text);
    return signature == nullptr ? std::nullopt : std::optional(signature->format);
}

std::optional<Error> other_format(std::string_view text, std::initializer_list<OwnFormat> accepted) {
    auto const* signature = signature_of(text);
    if (signature == nullptr ||
        std::find(accepted.begin(), accepted.end(), signature->format) != accepted.end())
        return std::nullopt;
    if (signature->commands.empty())
        return Error{"", fmt::format("the file is {}, which no command reads", signature->description)};
    return Error{"", fmt::format("the file is {}, which this command does not read; use {}",
                                 signature->description, signature->commands)};
}

}  // namespace ssbroute::formats

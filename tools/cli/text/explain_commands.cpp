#include "cli/text/explain_commands.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "cli/text/shell_word.hpp"
#include "conformance/derived/built_in_cases.hpp"
#include "conformance/derived/derived_id.hpp"
#include "conformance/verdicts/outcome_verdict.hpp"
#include "text/escape.hpp"

namespace ssbroute::cli {
namespace {

// Standard input and pipes cannot be read again, and a leading hyphen would begin an option.
bool is_reusable_path(std::string const& path) {
    std::error_code ignored;
    return !path.starts_with('-') && path != "/dev/stdin" && !std::filesystem::is_other(path, ignored);
}

std::string explain_command(std::string const& case_id, std::vector<std::string> const& paths,
                            conformance::Answers answers) {
    auto command = "ssbroute decide --explain --case " + shell_word(case_id);
    for (auto const& path : paths) command += " " + shell_word(path);
    if (answers != 0) command += " " + conformance::as_reading_options({answers, answers});
    return command;
}

}  // namespace

std::map<std::string, std::string> explain_commands(conformance::Report const& report,
                                                    std::vector<std::string> const& paths,
                                                    std::string const& only_case) {
    std::map<std::string, formats::OrderedJson const*> failing;
    for (auto const& one : report.cases)
        if (report.suite == conformance::Suite::decisions && fails(report, one) &&
            (only_case.empty() || one.id == only_case))
            failing[one.id] = &one.question;
    auto const answers = report.declared.answers;
    std::map<std::string, std::string> commands;
    if (!failing.empty() && paths.empty()) {
        // A merged report does not say where its cases came from, and a user's case can have a built-in id.
        auto const is_failing = [&](std::string const& case_id) { return failing.contains(case_id); };
        bool const has_derived = std::any_of(failing.begin(), failing.end(), [](auto const& one) {
            return conformance::is_derived(one.first);
        });
        for (auto const& one : conformance::built_in_decisions(has_derived, {{only_case}, is_failing}))
            if (is_failing(one.id) && formats::Json(*failing[one.id]) == formats::Json(one.scenario_json))
                commands[one.id] = explain_command(one.id, {}, answers);
    } else if (std::all_of(paths.begin(), paths.end(), is_reusable_path)) {
        for (auto const& one : failing) commands[one.first] = explain_command(one.first, paths, answers);
    }
    // A report would show a control character as an escape.
    std::erase_if(commands, [](auto const& one) { return visible(one.second) != one.second; });
    return commands;
}

}  // namespace ssbroute::cli

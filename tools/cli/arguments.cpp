#include "cli/arguments.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <iostream>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "cli/help.hpp"
#include "cli/text/output.hpp"
#include "cli/text/suggestion.hpp"
#include "io/system/system.hpp"

namespace ssbroute::cli {
namespace {

// The chain of parsed commands, starting with the program itself.
std::vector<CLI::App const*> parsed_commands(CLI::App const& program) {
    std::vector<CLI::App const*> path = {&program};
    while (!path.back()->get_subcommands().empty()) path.push_back(path.back()->get_subcommands().front());
    return path;
}

std::string help_command(CLI::App const& command) {
    auto const* parent = command.get_parent();
    return parent == nullptr ? "ssbroute help" : help_command(*parent) + " " + command.get_name();
}

std::vector<std::string> option_names(CLI::App const& command) {
    std::vector<std::string> names;
    for (auto const* option : command.get_options())
        for (auto const& name : option->get_lnames()) names.push_back("--" + name);
    return names;
}

std::string option_advice(CLI::App const& command, std::string const& typed) {
    for (auto const* nested : command.get_subcommands())
        if (nested->get_option_no_throw(typed) != nullptr)
            return fmt::format("; put it after `{}`", nested->get_name());
    if (typed == "--format" && command.get_option_no_throw("--json") != nullptr)
        return "; did you mean `--json`?";
    // PowerShell users write long options with one hyphen.
    return suggestion(typed.starts_with("--") ? typed : "-" + typed, option_names(command));
}

std::string command_advice(CLI::App const& command, std::string const& typed) {
    std::vector<std::string> names;
    for (auto const* nested : command.get_subcommands({})) names.push_back(nested->get_name());
    if (command.get_parent() == nullptr) names.insert(names.end(), {"help", "--version"});
    return suggestion(typed, names);
}

Error unknown_argument(CLI::App const& command, std::string const& argument) {
    bool const is_option = argument.starts_with('-');
    auto const name = is_option ? argument.substr(0, argument.find('=')) : argument;
    std::string_view problem =
        command.get_subcommands({}).empty() ? "unexpected argument" : "unknown command";
    if (is_option) problem = "unknown option";
    auto advice = is_option ? option_advice(command, name) : command_advice(command, name);
    if (advice.empty()) advice = fmt::format("; see `{}`", help_command(command));
    return {"", fmt::format("{} '{}'{}", problem, name, advice)};
}

// CLI11 takes the next argument as the value, even if it is an option. An unset variable would then remove
// that option from the command line.
std::optional<Error> first_missing_value(CLI::App const& program) {
    for (auto const* command : parsed_commands(program))
        for (auto const* option : command->get_options(&CLI::Option::nonpositional))
            for (auto const& value : option->results())
                if (auto const name = value.substr(0, value.find('='));
                    name.starts_with("--") && command->get_option_no_throw(name) != nullptr)
                    return Error{
                        option->get_name(),
                        fmt::format("the value is missing before the option {}; check for an unset variable",
                                    name)};
    return std::nullopt;
}

// A mistyped option often causes further errors, so it is reported before CLI11's own error.
std::optional<Error> first_unknown_argument(CLI::App const& program) {
    for (auto const* command : parsed_commands(program))
        for (auto const& argument : command->remaining())
            if (argument != "--") return unknown_argument(*command, argument);
    return std::nullopt;
}

// `help COMMAND` is `COMMAND --help`.
void rewrite_help_command(std::vector<std::string>& arguments) {
    auto const topic = std::find_if(arguments.begin(), arguments.end(),
                                    [](std::string const& word) { return word != "help"; });
    if (topic == arguments.begin()) return;
    arguments.erase(arguments.begin(), topic);
    arguments.emplace_back("--help");
}

// `decide --reading` and `report merge --report` accept several KEY=VALUE words in a row, so CLI11 would also
// take the file names that follow as values. A `--` after the last KEY=VALUE ends the list.
void end_value_lists(std::vector<std::string>& arguments) {
    if (arguments.empty() || (arguments.front() != "decide" && arguments.front() != "report")) return;
    bool is_in_list = false;
    for (std::size_t i = 1; i < arguments.size(); ++i) {
        auto const has_value = [&](std::size_t at) { return arguments[at].find('=') != std::string::npos; };
        if (arguments[i].starts_with('-') && arguments[i] != "-") {
            is_in_list = arguments[i].starts_with("--reading") || arguments[i].starts_with("--report");
        } else if (is_in_list && has_value(i - 1) && !has_value(i)) {
            arguments.insert(arguments.begin() + static_cast<std::ptrdiff_t>(i), "--");
            is_in_list = false;
        }
    }
}

ExitStatus print_result(std::string const& text) {
    Output output;
    output.write(wrapped_help(text, system::terminal_width()));
    return output.finish();
}

}  // namespace

std::optional<ExitStatus> parse_arguments(CLI::App& program, int argc, char const* const* argv) {
    std::vector<std::string> arguments(argv + std::min(argc, 1), argv + argc);
    rewrite_help_command(arguments);
    end_value_lists(arguments);
    // CLI11 takes the arguments in reverse.
    std::reverse(arguments.begin(), arguments.end());
    try {
        program.parse(arguments);
    } catch (CLI::ParseError const& stop) {
        if (auto const missing = first_missing_value(program)) return complain(*missing);
        if (auto const unknown = first_unknown_argument(program)) return complain(*unknown);
        if (stop.get_exit_code() != 0)
            return complain({"", fmt::format("{}; see `{}`", stop.what(),
                                             help_command(*parsed_commands(program).back()))});
        std::ostringstream help_or_version;
        program.exit(stop, help_or_version, std::cerr);
        return print_result(help_or_version.str());
    }
    if (auto const missing = first_missing_value(program)) return complain(*missing);
    if (!program.get_subcommands().empty()) return std::nullopt;
    print_result(program.help());
    return ExitStatus::unusable;
}

void warn_if_empty(CLI::App const& command, std::string const& option) {
    if (command.count(option) > 0 && command.get_option(option)->results().back().empty())
        complain({option, "warning: the value is empty, so the option is ignored"});
}

}  // namespace ssbroute::cli

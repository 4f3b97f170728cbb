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

// CLI11 reads `[a,b]` as a list, and gives `--option=` the next argument as its value. It does neither if
// the argument ends with this character, which no real argument can contain.
constexpr char guard = '\0';

std::string unguarded(std::string argument) {
    std::erase(argument, guard);
    return argument;
}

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
    if (auto const* impl = command.get_option_no_throw("--impl");
        advice.empty() && impl != nullptr && !impl->empty() && !is_option)
        advice = "; quote a command that has arguments, as in --impl 'python3 router.py'";
    if (advice.empty()) advice = fmt::format("; see `{}`", help_command(command));
    return {"", fmt::format("{} '{}'{}", problem, name, advice)};
}

// An unset variable leaves an option with an empty value, or with the next option as its value.
std::optional<Error> first_missing_value(CLI::App const& program) {
    for (auto const* command : parsed_commands(program))
        for (auto const* option : command->get_options(&CLI::Option::nonpositional))
            for (auto const& value : option->results()) {
                auto const name = value.substr(0, value.find('='));
                bool const is_option =
                    name.starts_with("--") && command->get_option_no_throw(name) != nullptr;
                if (is_option || unguarded(value).empty())
                    return Error{option->get_name(),
                                 fmt::format("the value is {}; check for an unset variable",
                                             is_option ? "missing before the option " + name : "empty")};
            }
    return std::nullopt;
}

// A mistyped option often causes further errors, so it is reported before CLI11's own error.
std::optional<Error> first_unknown_argument(CLI::App const& program) {
    for (auto const* command : parsed_commands(program))
        for (auto const& argument : command->remaining())
            if (argument != "--") return unknown_argument(*command, unguarded(argument));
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

// Every option takes one value, and gets it without the guard.
void take_values_as_typed(CLI::App& command) {
    for (auto* option : command.get_options()) {
        if (option->nonpositional()) option->allow_extra_args(false);
        option->transform(unguarded);
    }
    for (auto* nested : command.get_subcommands({})) take_values_as_typed(*nested);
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
    for (auto& argument : arguments)
        if (argument.ends_with(']') || argument.ends_with('=')) argument += guard;
    take_values_as_typed(program);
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

}  // namespace ssbroute::cli

// Assembles a program from a list of command classes.
#pragma once

#include <CLI/CLI.hpp>
#include <exception>
#include <iostream>
#include <new>

#include "cli/arguments.hpp"
#include "cli/commit.hpp"
#include "cli/exit_status.hpp"
#include "cli/help.hpp"
#include "cli/text/output.hpp"
#include "io/system/system.hpp"

namespace ssbroute::cli {

template <typename... Commands>
struct CommandSet : Commands... {
    explicit CommandSet(CLI::App& program) : Commands(program)... {}

    [[nodiscard]] ExitStatus run() const {
        auto status = ExitStatus::unusable;
        auto const run_if_chosen = [&](auto const& command) {
            if (command.chosen()) status = command.run();
        };
        (run_if_chosen(static_cast<Commands const&>(*this)), ...);
        return status;
    }
};

template <typename... Commands>
ExitStatus run_chosen(int argc, char const* const* argv) {
    CLI::App program("The executable specification of SQL Server Service Broker routing", "ssbroute");
    program.require_subcommand(0, 1);
    // Treat /path as a file on Windows too, not as an option.
    program.allow_windows_style_options(false);
    CommandSet<Commands...> const commands(program);
    auto const version = version_and_commit();
    program.set_version_flag("--version", version);
    for (auto* command : program.get_subcommands({})) {
        command->set_version_flag("--version", version);
        for (auto* nested : command->get_subcommands({})) nested->set_version_flag("--version", version);
    }
    add_help(program);
    if (auto const status = parse_arguments(program, argc, argv)) return *status;
    return commands.run();
}

/// The body of `main`.
template <typename... Commands>
int run_program(int argc, char const* const* argv) {
    system::prepare_standard_streams();
    std::ios::sync_with_stdio(false);
    try {
        return static_cast<int>(run_chosen<Commands...>(argc, argv));
    } catch (std::bad_alloc const&) {
        return static_cast<int>(
            complain({"", "out of memory; give less input, or allow the process more memory"}));
    } catch (std::exception const& fault) {
        return static_cast<int>(complain({"", fault.what()}));
    }
}

}  // namespace ssbroute::cli

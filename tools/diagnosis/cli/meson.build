# The commands for DBAs.
diagnosis_cli_sources = files(
    'commands/diff.cpp',
    'commands/import.cpp',
    'commands/lint.cpp',
    'commands/where.cpp',
    'options/estate_options.cpp',
    'options/fix_file.cpp',
    'options/import_options.cpp',
    'text/diagnostic_text.cpp',
    'text/diff_text.cpp',
    'text/remark_summary.cpp',
    'text/where_text.cpp',
)
# The npm package has no simulator and starts no processes.
if for_browsers
    diagnosis_cli_sources += files('live/unavailable.cpp')
    program_sources = files('main_of_package.cpp')
else
    diagnosis_cli_sources += files(
        'all_commands.cpp',
        'commands/trace_route.cpp',
        'live/live_servers.cpp',
        'live/sqlcmd_run.cpp',
        'options/network_input.cpp',
    )
    program_sources = files('main.cpp')
endif
diagnosis_cli_library = static_library(
    'ssbroute-diagnosis-cli',
    diagnosis_cli_sources,
    dependencies: [api_dep, cli_dep],
    build_by_default: not for_browsers,
)
cli_dep = declare_dependency(link_with: diagnosis_cli_library, dependencies: [api_dep, cli_dep])

diagnosis_cli_tests = executable(
    'diagnosis-cli-tests',
    files('options/import_options_test.cpp'),
    dependencies: [cli_dep, gtest, gmock],
    override_options: 'optimization=0',
)
test('diagnosis cli', diagnosis_cli_tests, protocol: 'gtest', suite: ['units', 'cli'])

command_tests += files(
    'tests/diff.bats',
    'tests/import.bats',
    'tests/input_errors.bats',
    'tests/input_sets.bats',
    'tests/lint.bats',
    'tests/live_servers.bats',
    'tests/output_files.bats',
    'tests/partial_exports.bats',
    'tests/previews.bats',
    'tests/restored_servers.bats',
    'tests/secrets.bats',
    'tests/simulated_failures.bats',
    'tests/where.bats',
    'tests/where_verdicts.bats',
)

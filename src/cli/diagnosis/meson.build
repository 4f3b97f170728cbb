# The commands for DBAs.
diagnosis_cli_library = static_library(
    'ssbroute-diagnosis-cli',
    files(
        'all_commands.cpp',
        'commands/diff.cpp',
        'commands/import.cpp',
        'commands/lint.cpp',
        'commands/trace_route.cpp',
        'commands/where.cpp',
        'live/live_servers.cpp',
        'live/sqlcmd_run.cpp',
        'options/estate_options.cpp',
        'options/fix_file.cpp',
        'options/import_options.cpp',
        'options/network_input.cpp',
        'text/diagnostic_text.cpp',
        'text/diff_text.cpp',
        'text/remark_summary.cpp',
        'text/where_text.cpp',
    ),
    dependencies: [api_dep, cli_dep],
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
    'tests/input_sets.bats',
    'tests/lint.bats',
    'tests/live_servers.bats',
    'tests/output_files.bats',
    'tests/where.bats',
    'tests/where_verdicts.bats',
)

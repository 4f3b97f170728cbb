# By itself: it is compiled anew after each commit. `git archive` writes the commit into commit.txt.
commit = import('fs').read('commit.txt').strip()
commit_library = static_library(
    'ssbroute-commit',
    vcs_tag(
        command: commit.startswith('$') ? ['git', 'rev-parse', '--short=8', 'HEAD'] : ['echo', commit.substring(0, 8)],
        input: 'commit.cpp.in',
        output: 'commit.cpp',
        replace_string: '@COMMIT@',
        fallback: '',
    ),
    include_directories: source_include,
)

# The commands of the npm package.
if for_browsers
    package_commands = files(
        'arguments.cpp',
        'help.cpp',
        'text/decision_text.cpp',
        'text/diff_text.cpp',
        'options/diagram_file.cpp',
        'commands/diff.cpp',
        'commands/import.cpp',
        'options/import_options.cpp',
        'commands/lint.cpp',
        'live/unavailable.cpp',
        'main_of_package.cpp',
        'options/numbers.cpp',
        'text/output.cpp',
        'text/progress.cpp',
        'text/remark_summary.cpp',
        'text/suggestion.cpp',
        'options/question_options.cpp',
        'commands/where.cpp',
        'text/diagnostic_text.cpp',
        'options/estate_options.cpp',
        'options/fix_file.cpp',
        'text/where_text.cpp',
    )
    subdir_done()
endif

bundle = custom_target(
    'bundle',
    output: ['bundled-corpus.txt', 'code-of-rules.json'],
    depfile: 'bundle.d',
    command: [
        python,
        files('../../golden/bundle.py'),
        meson.project_source_root() / 'golden',
        meson.project_source_root() / 'src',
        '@OUTPUT0@',
        '@OUTPUT1@',
        '@DEPFILE@',
    ],
)
bundled = custom_target(
    'bundled.cpp',
    output: 'bundled.cpp',
    input: [bundle, error_cases, files('../../spec/errata.md', '../../spec/sources.md')],
    depend_files: embed,
    command: [
        python,
        embed,
        'cli/bundled.hpp',
        '@OUTPUT@',
        'golden_corpus=@INPUT0@',
        'code_of_rules=@INPUT1@',
        'error_cases=@INPUT2@',
        'errata=@INPUT3@',
        'sources=@INPUT4@',
    ],
)

# The commands for implementers and reviewers, and the code that all commands share.
cli_dependencies = [oracle_api_dep, conformance_dep, sql_server_dep, output_dep, cli11]
cli_library = static_library(
    'ssbroute-cli',
    files(
        'arguments.cpp',
        'commands/cases.cpp',
        'commands/check_history.cpp',
        'commands/conform.cpp',
        'commands/conform_exhaustive.cpp',
        'commands/conform_laws.cpp',
        'commands/decide.cpp',
        'commands/fuzz.cpp',
        'commands/report.cpp',
        'commands/rules.cpp',
        'commands/serve.cpp',
        'commands/simulate.cpp',
        'corpus.cpp',
        'help.cpp',
        'interrupts.cpp',
        'options/diagram_file.cpp',
        'options/history_options.cpp',
        'options/numbers.cpp',
        'options/question_options.cpp',
        'options/report_options.cpp',
        'options/seconds.cpp',
        'options/timeline_input.cpp',
        'text/decision_text.cpp',
        'text/history_text.cpp',
        'text/message_summary.cpp',
        'text/output.cpp',
        'text/progress.cpp',
        'text/report_text.cpp',
        'text/suggestion.cpp',
    ),
    bundled,
    dependencies: cli_dependencies,
)
cli_dep = declare_dependency(link_with: [cli_library, commit_library], dependencies: cli_dependencies)

cli_tests = executable(
    'cli-tests',
    files('options/question_options_test.cpp', 'text/output_test.cpp'),
    dependencies: [cli_dep, gtest, gmock],
    override_options: 'optimization=0',
)
test('cli', cli_tests, protocol: 'gtest', suite: ['units', 'cli'])

# Run once the program is there.
command_tests = files(
    'tests/decide.bats',
    'tests/file_formats.bats',
    'tests/program.bats',
    'tests/rules.bats',
    'tests/serve.bats',
    'tests/simulate.bats',
    'tests/simulate_summary.bats',
)

if not with_diagnosis
    subdir_done()
endif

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

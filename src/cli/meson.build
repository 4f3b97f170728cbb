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
        'diagnosis/commands/diff.cpp',
        'diagnosis/commands/import.cpp',
        'diagnosis/commands/lint.cpp',
        'diagnosis/commands/where.cpp',
        'diagnosis/live/unavailable.cpp',
        'diagnosis/main_of_package.cpp',
        'diagnosis/options/estate_options.cpp',
        'diagnosis/options/fix_file.cpp',
        'diagnosis/options/import_options.cpp',
        'diagnosis/text/diagnostic_text.cpp',
        'diagnosis/text/diff_text.cpp',
        'diagnosis/text/remark_summary.cpp',
        'diagnosis/text/where_text.cpp',
        'help.cpp',
        'options/diagram_file.cpp',
        'options/numbers.cpp',
        'options/question_options.cpp',
        'text/decision_text.cpp',
        'text/output.cpp',
        'text/progress.cpp',
        'text/suggestion.cpp',
    )
    subdir_done()
endif

code_of_rules = custom_target(
    output: 'code-of-rules.json',
    depfile: 'code-of-rules.d',
    command: [python, bundle, 'rules', meson.project_source_root() / 'src', '@OUTPUT@', '@DEPFILE@'],
)
bundled = custom_target(
    'bundled.cpp',
    output: 'bundled.cpp',
    input: [code_of_rules, error_cases, files('../../spec/errata.md', '../../spec/sources.md')],
    depend_files: embed,
    command: [
        python,
        embed,
        'cli/bundled.hpp',
        '@OUTPUT@',
        'code_of_rules=@INPUT0@',
        'error_cases=@INPUT1@',
        'errata=@INPUT2@',
        'sources=@INPUT3@',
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

if with_diagnosis
    subdir('diagnosis')
endif

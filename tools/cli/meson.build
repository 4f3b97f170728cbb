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
    include_directories: [source_include, tools_include],
)

# The code that all commands share.
cli_sources = files(
    'arguments.cpp',
    'help.cpp',
    'options/diagram_file.cpp',
    'options/numbers.cpp',
    'options/profile_options.cpp',
    'options/question_options.cpp',
    'text/decision_text.cpp',
    'text/output.cpp',
    'text/progress.cpp',
    'text/suggestion.cpp',
)
cli_dependencies = [oracle_api_dep, output_dep, cli11]

# The commands for implementers and reviewers, which the npm package lacks.
if not for_browsers
    cli_sources += files(
        'commands/cases.cpp',
        'commands/check_decisions.cpp',
        'commands/check_history.cpp',
        'commands/conform.cpp',
        'commands/conform_exhaustive.cpp',
        'commands/conform_laws.cpp',
        'commands/conform_stopped.cpp',
        'commands/decide.cpp',
        'commands/fuzz.cpp',
        'commands/report.cpp',
        'commands/rules.cpp',
        'commands/serve.cpp',
        'commands/simulate.cpp',
        'interrupts.cpp',
        'options/case_input.cpp',
        'options/given_options.cpp',
        'options/report_options.cpp',
        'options/seconds.cpp',
        'options/timeline_input.cpp',
        'options/timing_options.cpp',
        'text/decision_log_report.cpp',
        'text/exit_warnings.cpp',
        'text/explain_commands.cpp',
        'text/failure_hints.cpp',
        'text/history_text.cpp',
        'text/impact_text.cpp',
        'text/message_summary.cpp',
        'text/recording_report.cpp',
        'text/report_text.cpp',
    )
    cli_dependencies += [conformance_dep, sql_server_dep]
    code_of_rules = custom_target(
        output: 'code-of-rules.json',
        depfile: 'code-of-rules.d',
        command: [python, bundle, 'rules', meson.project_source_root(), '@OUTPUT@', '@DEPFILE@'],
    )
    properties_of_rules = custom_target(
        output: 'properties-of-rules.json',
        depfile: 'properties-of-rules.d',
        command: [python, bundle, 'properties', meson.project_source_root(), '@OUTPUT@', '@DEPFILE@'],
    )
    cli_sources += custom_target(
        'bundled.cpp',
        output: 'bundled.cpp',
        input: [code_of_rules, error_cases, files('../../spec/errata.md', '../../spec/sources.md'), properties_of_rules],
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
            'properties_of_rules=@INPUT4@',
        ],
    )
endif

cli_library = static_library('ssbroute-cli', cli_sources, dependencies: cli_dependencies, build_by_default: not for_browsers)
cli_dep = declare_dependency(link_with: [cli_library, commit_library], dependencies: cli_dependencies)

cli_tests = executable(
    'cli-tests',
    files('options/question_options_test.cpp'),
    dependencies: [cli_dep, gtest, gmock],
    override_options: 'optimization=0',
)
test('cli', cli_tests, protocol: 'gtest', suite: ['units', 'cli'])

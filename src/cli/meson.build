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
        'decision_text.cpp',
        'diff.cpp',
        'import.cpp',
        'import_options.cpp',
        'lint.cpp',
        'main_of_package.cpp',
        'numbers.cpp',
        'output.cpp',
        'question_options.cpp',
        'where.cpp',
        'where_summary.cpp',
        'where_text.cpp',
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
    input: [bundle, error_cases],
    depend_files: embed,
    command: [
        python,
        embed,
        'cli/bundled.hpp',
        '@OUTPUT@',
        'golden_corpus=@INPUT0@',
        'code_of_rules=@INPUT1@',
        'error_cases=@INPUT2@',
    ],
)

cli_library = static_library(
    'ssbroute-cli',
    files(
        'all_commands.cpp',
        'case_script.cpp',
        'cases.cpp',
        'check_history.cpp',
        'conform.cpp',
        'conform_laws.cpp',
        'corpus.cpp',
        'decide.cpp',
        'decision_text.cpp',
        'diagram_file.cpp',
        'diff.cpp',
        'fuzz.cpp',
        'history_options.cpp',
        'history_text.cpp',
        'import.cpp',
        'import_options.cpp',
        'interrupts.cpp',
        'lint.cpp',
        'message_verdicts.cpp',
        'network_input.cpp',
        'numbers.cpp',
        'output.cpp',
        'question_options.cpp',
        'report.cpp',
        'report_options.cpp',
        'report_text.cpp',
        'rules.cpp',
        'seconds.cpp',
        'serve.cpp',
        'simulate.cpp',
        'trace_route.cpp',
        'where.cpp',
        'where_summary.cpp',
        'where_text.cpp',
    ),
    bundled,
    dependencies: [interface_dep, conformance_dep, cli11],
    override_options: quickly_built,
)
cli_dep = declare_dependency(
    link_with: [cli_library, commit_library],
    dependencies: [interface_dep, conformance_dep, cli11],
)

cli_tests = executable(
    'cli-tests',
    files(
        'case_script_test.cpp',
        'import_options_test.cpp',
        'output_test.cpp',
        'question_options_test.cpp',
    ),
    dependencies: [cli_dep, gtest, gmock],
    override_options: 'optimization=0',
)
test('cli', cli_tests, protocol: 'gtest', suite: ['units', 'cli'])

# Run once the program is there.
command_tests = files(
    'decide.bats',
    'diff.bats',
    'import.bats',
    'lint.bats',
    'program.bats',
    'rules.bats',
    'serve.bats',
    'simulate.bats',
    'where.bats',
)

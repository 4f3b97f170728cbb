# The conformance kit: judges any implementation that speaks the protocol.
error_cases = files('error_cases.json')
conformance_library = static_library(
    'ssbroute-conformance',
    files(
        'comparison.cpp',
        'error_case.cpp',
        'evidence.cpp',
        'fuzzer.cpp',
        'html.cpp',
        'implementation.cpp',
        'known_failures.cpp',
        'law_check.cpp',
        'laws.cpp',
        'likely_cause.cpp',
        'outcome_text.cpp',
        'printable.cpp',
        'process.cpp',
        'profile.cpp',
        'question_html.cpp',
        'reply.cpp',
        'report.cpp',
        'report_html.cpp',
        'report_json.cpp',
        'report_junit.cpp',
        'report_tap.cpp',
        'runner.cpp',
        'self_checks.cpp',
        'suite_case.cpp',
        'timeline_verdict.cpp',
        'usual_mistakes.cpp',
        'verdict.cpp',
    ),
    include_directories: include_directories('..'),
    dependencies: [formats_dep, pugixml, dependency('threads'), generation_dep, system_dep],
    override_options: quickly_built,
)
conformance_dep = declare_dependency(
    link_with: conformance_library,
    include_directories: include_directories('..'),
    dependencies: [formats_dep, dependency('threads'), generation_dep, system_dep],
)

if not with_tests
    subdir_done()
endif

# The protocol in a compiled language.
cpp_adapter = executable('cpp-adapter', 'implementations/cpp/adapter.cpp', dependencies: formats_dep, override_options: 'optimization=0')

conformance_tests = executable(
    'conformance-tests',
    files(
        'evidence_test.cpp',
        'implementation_test.cpp',
        'known_failures_test.cpp',
        'process_test.cpp',
        'profile_test.cpp',
        'reply_inputs_test.cpp',
        'reply_test.cpp',
        'report_test.cpp',
        'timeline_verdict_test.cpp',
        'verdict_test.cpp',
    ),
    dependencies: [conformance_dep, gtest_without_main, gmock],
    override_options: 'optimization=0',
)
test('conformance', conformance_tests, args: inputs_directory, protocol: 'gtest', suite: ['units', 'conformance'], timeout: 120)

# Run once the program is there.
conformance_command_tests = files(
    'conform.bats',
    'conform_evidence.bats',
    'conform_laws.bats',
    'conform_misbehaving.bats',
    'conform_reports.bats',
    'conform_timelines.bats',
    'fuzz.bats',
    'tutorial.bats',
)

# The conformance kit: judges any implementation that speaks the protocol.
error_cases = files('runner/error_cases.json')
conformance_library = static_library(
    'ssbroute-conformance',
    files(
        'reports/comparison.cpp',
        'runner/error_case.cpp',
        'exhaustive/exhaustive_run.cpp',
        'exhaustive/scope.cpp',
        'fuzz/fuzzer.cpp',
        'fuzz/subjects.cpp',
        'reports/history_html.cpp',
        'reports/html.cpp',
        'protocol/implementation.cpp',
        'reports/known_failures.cpp',
        'laws/law_check.cpp',
        'laws/law_scenarios.cpp',
        'laws/laws.cpp',
        'laws/renaming.cpp',
        'reports/json_members.cpp',
        'reports/likely_cause.cpp',
        'reports/majority.cpp',
        'reports/printable.cpp',
        'protocol/process.cpp',
        'verdicts/profile.cpp',
        'reports/question_html.cpp',
        'protocol/reply.cpp',
        'reports/contested_cases.cpp',
        'reports/relaxed_cases.cpp',
        'reports/report.cpp',
        'reports/report_html.cpp',
        'reports/report_json.cpp',
        'reports/report_junit.cpp',
        'reports/report_tap.cpp',
        'reports/scenario_text.cpp',
        'reports/decision_html.cpp',
        'runner/distribution.cpp',
        'runner/investigation.cpp',
        'runner/recording.cpp',
        'runner/reduction.cpp',
        'runner/sampling.cpp',
        'runner/runner.cpp',
        'runner/self_checks.cpp',
        'runner/suite_case.cpp',
        'verdicts/timeline_verdict.cpp',
        'reports/usual_mistakes.cpp',
    ),
    include_directories: include_directories('..'),
    dependencies: [verdicts_dep, formats_dep, picture_dep, pugixml, dependency('threads'), generation_dep, system_dep],
)
conformance_dep = declare_dependency(
    link_with: conformance_library,
    include_directories: include_directories('..'),
    dependencies: [verdicts_dep, formats_dep, dependency('threads'), generation_dep, system_dep],
)

if not with_tests
    subdir_done()
endif

# The protocol in a compiled language.
cpp_adapter = executable('cpp-adapter', 'implementations/cpp/adapter.cpp', dependencies: [testing_dep, json])

conformance_tests = executable(
    'conformance-tests',
    files(
        'verdicts/decision_verdict_test.cpp',
        'verdicts/evidence_test.cpp',
        'runner/implementation_test.cpp',
        'reports/known_failures_test.cpp',
        'protocol/process_test.cpp',
        'verdicts/profile_test.cpp',
        'verdicts/reading_fit_test.cpp',
        'exhaustive/reduction_test.cpp',
        'exhaustive/scope_test.cpp',
        'laws/laws_test.cpp',
        '../src/generation/conventions_test.cpp',
        'protocol/reply_inputs_test.cpp',
        'protocol/reply_test.cpp',
        'reports/majority_test.cpp',
        'reports/report_test.cpp',
        'verdicts/timeline_verdict_test.cpp',
        'verdicts/verdict_test.cpp',
    ),
    dependencies: [conformance_dep, gtest_without_main, gmock],
    override_options: 'optimization=0',
)
test('conformance', conformance_tests, args: inputs_directory, protocol: 'gtest', suite: ['units', 'conformance'], timeout: 120)

derived_tests = executable(
    'derived-tests',
    'derived/derived_cases_test.cpp',
    dependencies: [conformance_dep, gtest_without_main],
    override_options: 'optimization=0',
)
# Thousands of cases: too many for the sanitizers.
test('derived cases', derived_tests, args: meson.project_source_root() / 'golden', protocol: 'gtest', suite: 'derived', timeout: 300)

# Run once the program is there.
conformance_command_tests = files(
    'tests/conform.bats',
    'tests/conform_derived.bats',
    'tests/conform_evidence.bats',
    'tests/conform_exhaustive.bats',
    'tests/conform_explanations.bats',
    'tests/conform_laws.bats',
    'tests/conform_optional.bats',
    'tests/conform_readings.bats',
    'tests/conform_misbehaving.bats',
    'tests/conform_reports.bats',
    'tests/conform_sampling.bats',
    'tests/conform_sources.bats',
    'tests/conform_timelines.bats',
    'tests/conform_tolerated.bats',
    'tests/fuzz.bats',
    'tests/fuzz_timelines.bats',
    'tests/harness.bats',
    'tests/tutorial.bats',
)

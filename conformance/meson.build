# The conformance kit: judges any implementation that speaks the protocol.
conformance_include = include_directories('..')
public_include = include_directories('testing/include')
if not json.found()
    subdir_done()
endif

# The npm package only judges outcomes.
if for_browsers
    subdir('generation')
    subdir('verdicts')
    subdir_done()
endif

# The installed testing library needs only these.
subdir('generation')
subdir('derived')
subdir('verdicts')
subdir('deduplication')
subdir('testing')
if not whole
    subdir_done()
endif

subdir('generation/timelines')
subdir('replay')
error_cases = files('runner/error_cases.json')
conformance_library = static_library(
    'ssbroute-conformance',
    files(
        'exhaustive/exhaustive_run.cpp',
        'exhaustive/scope.cpp',
        'fuzz/fuzzer.cpp',
        'fuzz/smallest_timeline.cpp',
        'fuzz/subjects.cpp',
        'laws/law_check.cpp',
        'laws/law_scenarios.cpp',
        'laws/laws.cpp',
        'laws/renaming.cpp',
        'mistakes/mistakes.cpp',
        'protocol/declared_parameters.cpp',
        'protocol/exit_log.cpp',
        'protocol/implementation.cpp',
        'protocol/process.cpp',
        'protocol/reply.cpp',
        'protocol/time_zone.cpp',
        'reports/comparison.cpp',
        'reports/decision_html.cpp',
        'reports/history_html.cpp',
        'reports/html.cpp',
        'reports/question_html.cpp',
        'reports/report_html.cpp',
        'reports/report_json.cpp',
        'reports/report_junit.cpp',
        'reports/report_tap.cpp',
        'reports/scenario_text.cpp',
        'results/caveats.cpp',
        'results/contested_cases.cpp',
        'results/failing_rules.cpp',
        'results/json_members.cpp',
        'results/known_failures.cpp',
        'results/likely_cause.cpp',
        'results/majority.cpp',
        'results/report.cpp',
        'review/passages.cpp',
        'review/reading_impact.cpp',
        'runner/distribution.cpp',
        'runner/error_case.cpp',
        'runner/investigation.cpp',
        'runner/isolation.cpp',
        'runner/recording.cpp',
        'runner/reduction.cpp',
        'runner/runner.cpp',
        'runner/sampling.cpp',
        'runner/self_checks.cpp',
        'runner/suite_case.cpp',
        'runner/suite_timelines.cpp',
        'timelines/adapted_timeline.cpp',
        'timelines/derived_timelines.cpp',
        'timelines/history_hints.cpp',
        'timelines/timeline_verdict.cpp',
    ),
    dependencies: [formats_dep, picture_dep, pugixml, dependency('threads'), replay_dep, system_dep],
)
conformance_dep = declare_dependency(
    link_with: conformance_library,
    dependencies: [formats_dep, dependency('threads'), replay_dep, system_dep],
)

subdir('exhaustive')
subdir('sql_server')

if not with_tests
    subdir_done()
endif

subdir('strength')
subdir('testing/tests')

# The protocol in a compiled language.
cpp_adapter = executable('cpp-adapter', 'implementations/cpp/adapter.cpp', dependencies: [testing_dep, json])

conformance_tests = executable(
    'conformance-tests',
    files(
        'exhaustive/reduction_test.cpp',
        'exhaustive/scope_test.cpp',
        'generation/conventions_test.cpp',
        'laws/laws_test.cpp',
        'protocol/process_test.cpp',
        'protocol/reply_inputs_test.cpp',
        'protocol/reply_test.cpp',
        'protocol/time_zone_test.cpp',
        'reports/report_test.cpp',
        'results/known_failures_test.cpp',
        'results/majority_test.cpp',
        'runner/implementation_test.cpp',
        'runner/required_timelines_test.cpp',
        'timelines/adapted_timeline_test.cpp',
        'timelines/history_hints_test.cpp',
        'timelines/timeline_verdict_test.cpp',
        'verdicts/decision_verdict_test.cpp',
        'verdicts/evidence_test.cpp',
        'verdicts/profile_test.cpp',
        'verdicts/reading_fit_test.cpp',
        'verdicts/tally_test.cpp',
        'verdicts/verdict_test.cpp',
        'verdicts/wrong_outcome_test.cpp',
        'verdicts/wrong_outcome_truth_test.cpp',
    ),
    dependencies: [conformance_dep, gtest_without_main, gmock],
    override_options: 'optimization=0',
)
test('conformance', conformance_tests, args: inputs_directory, protocol: 'gtest', suite: ['units', 'conformance'], timeout: 600)

derived_tests = executable(
    'derived-tests',
    files('derived/derived_cases_test.cpp', 'derived/required_cases_test.cpp'),
    dependencies: [conformance_dep, gtest_without_main],
    override_options: 'optimization=0',
)
# Thousands of cases: too many for the sanitizers.
test('derived cases', derived_tests, args: golden_directory, protocol: 'gtest', suite: 'derived', timeout: 300)

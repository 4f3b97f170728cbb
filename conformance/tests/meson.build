# The commands of the conformance kit.
conformance_command_tests = files(
    '../sql_server/tests/sql_server.bats',
    '../testing/tests/testing.bats',
    'adapter_processes.bats',
    'conform.bats',
    'conform_deduplication.bats',
    'conform_derived.bats',
    'conform_derived_timelines.bats',
    'conform_evidence.bats',
    'conform_exhaustive.bats',
    'conform_explanations.bats',
    'conform_failures.bats',
    'conform_laws.bats',
    'conform_optional.bats',
    'conform_outputs.bats',
    'conform_readings.bats',
    'conform_misbehaving.bats',
    'conform_passes.bats',
    'conform_reports.bats',
    'conform_sampling.bats',
    'conform_sources.bats',
    'conform_timelines.bats',
    'conform_tolerated.bats',
    'conform_verdict.bats',
    'fuzz.bats',
    'fuzz_timelines.bats',
    'harness.bats',
    'interrupts.bats',
    'tutorial.bats',
)
conformance_environment = command_environment
conformance_environment.set('ADAPTER', cpp_adapter.full_path())
conformance_environment.set('SAMPLE_TESTS', sample_tests.full_path())
conformance_environment.set('PRINT_VERDICTS', print_verdicts.full_path())
# The others sweep whole suites, or many variants of a router.
quick_files = files('conform_failures.bats', 'conform_outputs.bats', 'conform_reports.bats', 'interrupts.bats')
foreach file : conformance_command_tests
    test(
        'command @0@'.format(fs.stem(file)),
        bats,
        args: ['--filter-tags', bats_tags, file],
        env: conformance_environment,
        depends: file in quick_files ? program : [program, cpp_adapter, sample_tests, print_verdicts],
        protocol: 'tap',
        suite: file in quick_files ? 'commands' : ['commands', 'long'],
        # These take longest, so they start first.
        priority: 1,
        timeout: 600,
    )
endforeach
test(
    'report in a browser',
    bats,
    args: ['--filter-tags', 'browser', files('conform_reports.bats')],
    env: conformance_environment,
    depends: program,
    protocol: 'tap',
    suite: 'site',
    timeout: 600,
)
test(
    'csharp router',
    bats,
    args: files('csharp_router.bats'),
    env: conformance_environment,
    depends: program,
    protocol: 'tap',
    suite: 'dotnet',
    timeout: 600,
)

corpus_test = executable(
    'corpus-test',
    'corpus_test.cpp',
    dependencies: [decision_formats_dep, scenario_generation_dep, gtest_without_main],
)
test('golden', corpus_test, args: golden_directory, protocol: 'gtest', suite: ['golden', 'units', 'specification'])

timeline_test = executable(
    'timeline-test',
    'timeline_test.cpp',
    dependencies: [formats_dep, gtest_without_main],
)
test('golden timelines', timeline_test, args: golden_directory, protocol: 'gtest', suite: ['golden', 'units'], timeout: 300)

picture_test = executable(
    'picture-test',
    'picture_test.cpp',
    dependencies: [formats_dep, picture_dep, dependency('pugixml'), gtest_without_main],
    override_options: 'optimization=0',
)
test('golden pictures', picture_test, args: golden_directory, protocol: 'gtest', suite: ['pictures', 'long'], timeout: 300)

test(
    'traceability',
    python,
    args: files('check_traceability.py'),
    protocol: 'tap',
    suite: 'docs',
)

test('edition pins', bats, args: files('../editions/pin_edition.bats'), protocol: 'tap', suite: 'editions', timeout: 300)
test('pinned bytes', python, args: [files('../editions/pin_bytes.py'), program], suite: ['derived', 'long'], timeout: 300)

if get_option('rule_coverage') and with_diagnosis
    test(
        'coverage by golden cases',
        python,
        args: [files('coverage.py'), meson.project_build_root()],
        depends: [corpus_test, timeline_test, definition_test],
        protocol: 'tap',
        suite: 'coverage',
        timeout: 300,
    )
endif

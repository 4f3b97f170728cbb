# Random networks and timelines, and the rows of the derived timelines.
timeline_rows = custom_target(
    output: 'timeline_rows.cpp',
    input: 'rows.txt',
    command: [python, embed, 'conformance/generation/timelines/rows.hpp', '@OUTPUT@', 'timeline_rows=@INPUT@'],
)
timeline_generation_library = static_library(
    'ssbroute-timeline-generation',
    files('networks.cpp', 'row_network.cpp', 'row_script.cpp', 'rows.cpp', 'simpler_timelines.cpp', 'timelines.cpp'),
    timeline_rows,
    dependencies: [scenario_generation_dep, delivery_dep],
)
generation_dep = declare_dependency(link_with: timeline_generation_library, dependencies: [scenario_generation_dep, delivery_dep])

if with_tests
    row_tests = executable(
        'row-tests',
        files('row_script_test.cpp', 'rows_test.cpp'),
        dependencies: [generation_dep, gtest],
        override_options: 'optimization=0',
    )
    test('timeline rows', row_tests, args: '--gtest_filter=-EveryRow.*', protocol: 'gtest', suite: 'derived', timeout: 120)
    test('every timeline row', row_tests, args: '--gtest_filter=EveryRow.*', protocol: 'gtest', suite: ['derived', 'long'], timeout: 600)
endif

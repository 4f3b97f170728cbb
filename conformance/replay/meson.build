# Golden decisions as timelines.
timeline_replays = custom_target(
    output: 'timeline_replays.cpp',
    input: 'replays.txt',
    command: [python, embed, 'conformance/replay/replays.hpp', '@OUTPUT@', 'timeline_replays=@INPUT@'],
)
replay_library = static_library(
    'ssbroute-replay',
    files('embedding.cpp', 'failed_decision.cpp', 'probes.cpp', 'replays.cpp', 'variations.cpp'),
    timeline_replays,
    dependencies: [deduplication_dep, generation_dep],
)
replay_dep = declare_dependency(link_with: replay_library, dependencies: [deduplication_dep, generation_dep])

if with_tests
    replay_tests = executable(
        'replay-tests',
        files('replays_test.cpp', 'selection_test.cpp'),
        dependencies: [replay_dep, formats_dep, gtest, gmock],
        override_options: 'optimization=0',
    )
    test('replays', replay_tests, args: '--gtest_filter=-ReplaySelection.*', protocol: 'gtest', suite: 'replay', timeout: 120)
    test('replay selection', replay_tests, args: '--gtest_filter=ReplaySelection.*', protocol: 'gtest', suite: ['replay', 'long'], timeout: 600)
endif

# The JSON formats of decisions.
formats_sources = files(
    'answer_json.cpp',
    'document_builder.cpp',
    'explanation_json.cpp',
    'follow_json.cpp',
    'json_text.cpp',
    'object_reader.cpp',
    'outline.cpp',
    'own_formats.cpp',
    'scenario_json.cpp',
)
if not for_browsers
    formats_sources += files('corpus.cpp', 'decision_log.cpp', 'golden_json.cpp', 'json_patch.cpp')
endif
formats_library = static_library('ssbroute-formats', formats_sources, dependencies: [io_dep, json], kwargs: part_of_testing_library)
decision_formats_dep = declare_dependency(link_with: formats_library, dependencies: [io_dep, json])
if not whole
    subdir_done()
endif

subdir('timelines')

# The texts that readers and schemas are held to.
inputs_directory = meson.current_source_dir() / 'inputs'

formats_tests = executable(
    'formats-tests',
    files(
        'answer_json_test.cpp',
        'corpus_test.cpp',
        'explanation_json_test.cpp',
        'follow_json_test.cpp',
        'golden_json_test.cpp',
        'inputs_test.cpp',
        'json_patch_test.cpp',
        'json_text_test.cpp',
        'object_reader_test.cpp',
        'own_formats_test.cpp',
        'scenario_json_test.cpp',
        'timelines/protocol_json_test.cpp',
    ),
    dependencies: [formats_dep, gtest_without_main, gmock],
    override_options: 'optimization=0',
)
test('formats', formats_tests, args: inputs_directory, protocol: 'gtest', suite: ['units', 'json'])

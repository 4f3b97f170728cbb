# Reading files and decoding their text.
io_library = static_library(
    'ssbroute-io',
    files('files.cpp', 'line_reader.cpp', 'source.cpp', 'text_encoding.cpp'),
    dependencies: ssbroute_dep,
    kwargs: part_of_testing_library,
)
io_dep = declare_dependency(link_with: io_library, dependencies: ssbroute_dep)
if not whole
    subdir_done()
endif

subdir('system')
subdir('output')

io_tests = executable(
    'io-tests',
    files(
        'files_test.cpp',
        'line_reader_test.cpp',
        'output/output_file_test.cpp',
        'source_test.cpp',
        'text_encoding_test.cpp',
    ),
    dependencies: [output_dep, json, gtest, gmock],
    override_options: 'optimization=0',
)
test('io', io_tests, protocol: 'gtest', suite: ['units', 'io'])

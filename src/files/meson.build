# Writing files. Reading is part of the formats library.
output_library = static_library('ssbroute-output', files('output_file.cpp', 'script_file.cpp'), dependencies: [formats_dep, system_dep])
output_dep = declare_dependency(link_with: output_library, dependencies: [formats_dep, system_dep])

output_tests = executable(
    'output-tests',
    files('output_file_test.cpp'),
    dependencies: [output_dep, gtest, gmock],
    override_options: 'optimization=0',
)
test('output files', output_tests, protocol: 'gtest', suite: ['units', 'files', 'system'])

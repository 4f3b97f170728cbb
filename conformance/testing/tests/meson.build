sample_tests = executable(
    'sample-tests',
    'sample_tests.cpp',
    include_directories: conformance_include,
    dependencies: [testing_dep, gtest, gmock, rapidcheck],
    override_options: 'optimization=0',
)
print_verdicts = executable(
    'print-verdicts',
    'print_verdicts.cpp',
    dependencies: [testing_dep, conformance_dep],
    override_options: 'optimization=0',
)

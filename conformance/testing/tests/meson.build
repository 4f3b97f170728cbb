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
# Other tests build the example as its own project. This target gives editors and clang-tidy its compiler options.
executable(
    'example-router-test',
    '../../../docs/library/example/router_test.cpp',
    dependencies: [testing_dep, gtest, rapidcheck],
    build_by_default: false,
)

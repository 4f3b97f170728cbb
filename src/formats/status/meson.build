# The texts of sys.transmission_queue.transmission_status.
status_library = static_library('ssbroute-status', files('inner_error.cpp', 'known_status.cpp'), dependencies: ssbroute_dep)
status_dep = declare_dependency(link_with: status_library, dependencies: ssbroute_dep)

status_tests = executable(
    'status-tests',
    'known_status_test.cpp',
    dependencies: [status_dep, gtest, gmock],
    override_options: 'optimization=0',
)
test('status', status_tests, protocol: 'gtest', suite: ['units', 'status'])

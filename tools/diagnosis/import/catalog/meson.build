# An instance while scripts and exports of it are read.
catalogue_library = static_library(
    'ssbroute-catalogue',
    files('lifetime.cpp', 'server.cpp', 'server_binding.cpp', 'server_doubts.cpp', 'server_facts.cpp', 'server_states.cpp', 'servers.cpp'),
    dependencies: [diagnosis_model_dep, formats_dep],
)
catalogue_dep = declare_dependency(link_with: catalogue_library, dependencies: [diagnosis_model_dep, formats_dep])

catalogue_tests = executable(
    'catalogue-tests',
    files('in_order_test.cpp', 'lifetime_test.cpp', 'server_test.cpp', 'servers_test.cpp'),
    dependencies: [catalogue_dep, gtest, gmock],
    override_options: 'optimization=0',
)
test('catalogue', catalogue_tests, protocol: 'gtest', suite: ['units', 'catalog'], timeout: 300)

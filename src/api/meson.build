# What the command line and the bindings both say: JSON in, JSON out.
specification = custom_target(
    'specification.cpp',
    output: 'specification.cpp',
    input: [
        meson.project_source_root() / 'spec' / 'routing.md',
        meson.project_source_root() / 'spec' / 'readings.md',
    ],
    depend_files: embed,
    command: [
        python,
        embed,
        'api/embedded.hpp',
        '@OUTPUT@',
        'routing=@INPUT0@',
        'readings=@INPUT1@',
    ],
)

interface_sources = files(
    'asked_messages.cpp',
    'catalogue.cpp',
    'findings_json.cpp',
    'message_answer.cpp',
    'oracle.cpp',
    'repair_script.cpp',
    'routing_tables.cpp',
    'system_clock.cpp',
)
sources_over_instances = files('imported_messages.cpp', 'imported_network.cpp', 'whole_way.cpp')
if not for_browsers
    interface_sources += sources_over_instances
endif
interface_library = static_library(
    'ssbroute-interface',
    interface_sources,
    specification,
    dependencies: [formats_dep, import_dep, review_dep, picture_dep],
    override_options: quickly_built,
)
interface_dep = declare_dependency(
    link_with: interface_library,
    dependencies: [formats_dep, import_dep, review_dep, picture_dep],
)

interface_tests = executable(
    'interface-tests',
    files(
        'catalogue_test.cpp',
        'findings_json_test.cpp',
        'imported_messages_test.cpp',
        'imported_network_test.cpp',
        'message_answer_test.cpp',
        'oracle_test.cpp',
        'repair_script_test.cpp',
        'routing_tables_test.cpp',
        'whole_way_test.cpp',
    ),
    dependencies: [interface_dep, gtest, gmock],
    override_options: 'optimization=0',
)
test('interface', interface_tests, protocol: 'gtest', suite: ['units', 'interface'])

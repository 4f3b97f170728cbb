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

api_sources = files(
    'catalogue.cpp',
    'diagnosis_json.cpp',
    'diagnostic_json.cpp',
    'differences.cpp',
    'findings_json.cpp',
    'imported_estate.cpp',
    'input.cpp',
    'oracle.cpp',
    'path_search.cpp',
    'routing_tables.cpp',
    'system_clock.cpp',
    'where.cpp',
)
api_library = static_library(
    'ssbroute-api',
    api_sources,
    specification,
    dependencies: [formats_dep, import_dep, diagnosis_dep, picture_dep],
)
api_dep = declare_dependency(
    link_with: api_library,
    dependencies: [formats_dep, import_dep, diagnosis_dep, picture_dep],
)

api_tests = executable(
    'api-tests',
    files(
        'catalogue_test.cpp',
        'findings_json_test.cpp',
        'oracle_test.cpp',
        'routing_tables_test.cpp',
        'where_test.cpp',
    ),
    dependencies: [api_dep, gtest, gmock],
    override_options: 'optimization=0',
)
test('api', api_tests, protocol: 'gtest', suite: ['units', 'api'])

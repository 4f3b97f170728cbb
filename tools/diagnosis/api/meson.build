api_dependencies = [oracle_api_dep, import_dep, diagnosis_dep, map_dep]
api_library = static_library(
    'ssbroute-api',
    files(
        'diagnosis_json.cpp',
        'diagnostic_json.cpp',
        'differences.cpp',
        'findings_json.cpp',
        'hop_decision.cpp',
        'imported_estate.cpp',
        'input.cpp',
        'routing_tables.cpp',
        'system_clock.cpp',
        'where.cpp',
    ),
    dependencies: api_dependencies,
)
api_dep = declare_dependency(link_with: api_library, dependencies: api_dependencies)

api_tests = executable(
    'api-tests',
    files('findings_json_test.cpp', 'routing_tables_test.cpp', 'where_test.cpp'),
    dependencies: [api_dep, gtest, gmock],
    override_options: 'optimization=0',
)
test('api', api_tests, protocol: 'gtest', suite: ['units', 'api'])

queries = custom_target(
    'queries.cpp',
    output: 'queries.cpp',
    input: meson.project_source_root() / 'docs' / 'guide' / 'queries.sql',
    depend_files: embed,
    command: [python, embed, 'diagnosis/import/exports/queries.hpp', '@OUTPUT@', 'catalogue_queries=@INPUT@'],
)

exports_library = static_library(
    'ssbroute-exports',
    files(
        'collection_results.cpp',
        'delimited_table.cpp',
        'enqueue_times.cpp',
        'exports.cpp',
        'ignored_columns.cpp',
        'json_table.cpp',
        'listed_table.cpp',
        'nested_rows.cpp',
        'required_columns.cpp',
        'ruled_table.cpp',
        'server_rows.cpp',
        'surroundings.cpp',
        'tables.cpp',
        'times.cpp',
        'values.cpp',
        'view_rows.cpp',
        'views.cpp',
        'xml_table.cpp',
    ),
    queries,
    dependencies: [catalogue_dep, pugixml],
)
exports_dep = declare_dependency(link_with: exports_library, dependencies: [catalogue_dep])

exports_tests = executable(
    'exports-tests',
    files(
        'collection_results_test.cpp',
        'exports_test.cpp',
        'queries_test.cpp',
        'server_rows_test.cpp',
        'tables_test.cpp',
        'times_test.cpp',
    ),
    dependencies: [exports_dep, gtest, gmock],
    override_options: 'optimization=0',
)
test('exports', exports_tests, protocol: 'gtest', suite: ['units', 'exports'], timeout: 300)

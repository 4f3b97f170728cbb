# Scripts, exports and JSON to instances, and instances to T-SQL.
import_sources = files(
    'emit_tsql.cpp',
    'facts_json.cpp',
    'foreign_files.cpp',
    'import.cpp',
    'import_json.cpp',
    'project/project.cpp',
    'project/project_file.cpp',
    'project/publish.cpp',
    'quotation.cpp',
    'recognizer.cpp',
    'relevance.cpp',
    'sets/assignment.cpp',
    'sets/default_database.cpp',
    'sets/file_set.cpp',
    'sets/independent_scripts.cpp',
    'sets/inputs.cpp',
    'sets/one_server.cpp',
    'sets/paths.cpp',
    'sets/skipped.cpp',
)
if not for_browsers
    import_sources += files('sets/disk.cpp')
endif
import_library = static_library(
    'ssbroute-import',
    import_sources,
    # When an InputFile is moved, g++ 14 warns about the alternatives that its variant does not hold.
    cpp_args: cpp.get_supported_arguments('-Wno-maybe-uninitialized'),
    dependencies: [sql_dep, tsql_dep, exports_dep, pugixml],
)
import_dep = declare_dependency(link_with: import_library, dependencies: [sql_dep, tsql_dep, exports_dep])

import_tests = executable(
    'import-tests',
    files(
        'emit_tsql_test.cpp',
        'import_json_test.cpp',
        'import_test.cpp',
        'sets/disk_test.cpp',
        'sets/folders_test.cpp',
        'sets/sets_test.cpp',
        'recognizer_test.cpp',
        'script_facts_test.cpp',
        'scripts_test.cpp',
        'written_scripts_test.cpp',
    ),
    dependencies: [import_dep, gtest_without_main, gmock],
    override_options: 'optimization=0',
)
test('import', import_tests, args: inputs_directory, protocol: 'gtest', suite: ['units', 'import'], timeout: 300)

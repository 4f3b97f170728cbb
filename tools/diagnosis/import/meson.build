subdir('catalog')
subdir('tsql')
subdir('exports')

# Scripts, exports and JSON to instances, and instances to T-SQL.
import_library = static_library(
    'ssbroute-import',
    files(
        'emit_tsql.cpp',
        'facts_json.cpp',
        'files/disk.cpp',
        'files/file_set.cpp',
        'files/paths.cpp',
        'files/skipped.cpp',
        'foreign_files.cpp',
        'import.cpp',
        'import_json.cpp',
        'migration.cpp',
        'project/project.cpp',
        'project/project_file.cpp',
        'project/publish.cpp',
        'quotation.cpp',
        'recognizer.cpp',
        'relevance.cpp',
        'sets/assignment.cpp',
        'sets/assumed_names.cpp',
        'sets/assumed_servers.cpp',
        'sets/baselines.cpp',
        'sets/default_database.cpp',
        'sets/export_sequence.cpp',
        'sets/independent_scripts.cpp',
        'sets/inputs.cpp',
        'sets/moved_scripts.cpp',
        'sets/one_server.cpp',
        'sets/placeholders.cpp',
        'sets/repeated_messages.cpp',
        'sets/teardowns.cpp',
        'sets/undone_scripts.cpp',
        'sets/unreadable_files.cpp',
    ),
    # When an InputFile is moved, g++ 14 warns about the alternatives that its variant does not hold.
    cpp_args: cpp.get_supported_arguments('-Wno-maybe-uninitialized'),
    dependencies: [tsql_dep, exports_dep, status_dep, pugixml],
)
import_dep = declare_dependency(link_with: import_library, dependencies: [tsql_dep, exports_dep])

import_tests = executable(
    'import-tests',
    files(
        'emit_tsql_test.cpp',
        'encodings_test.cpp',
        'files/disk_test.cpp',
        'files/folders_test.cpp',
        'import_json_test.cpp',
        'import_test.cpp',
        'recognizer_test.cpp',
        'script_facts_test.cpp',
        'scripts_test.cpp',
        'sets/assumed_servers_test.cpp',
        'sets/repeated_messages_test.cpp',
        'sets/sets_test.cpp',
        'written_scripts_test.cpp',
    ),
    dependencies: [import_dep, gtest_without_main, gmock],
    override_options: 'optimization=0',
)
test('import', import_tests, args: inputs_directory, protocol: 'gtest', suite: ['units', 'import'], timeout: 300)

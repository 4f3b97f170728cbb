# Tests of other parts that need the importer.

# These golden cases are T-SQL scripts. They are not in the suite golden, which every `./dev check` builds.
definition_test = executable(
    'definition-test',
    'definition_test.cpp',
    dependencies: [tsql_dep, gtest_without_main],
    override_options: 'optimization=0',
)
test('golden definitions', definition_test, args: golden_directory, protocol: 'gtest', suite: ['definitions', 'tsql', 'units'])

# Executes the scripts of conformance/sql_server.
suite_script_test = executable(
    'suite-script-test',
    'suite_script_test.cpp',
    dependencies: [sql_server_dep, import_dep, gtest, gmock],
    override_options: 'optimization=0',
)
test('sql server scripts', suite_script_test, env: {'GOLDEN': golden_directory}, protocol: 'gtest', suite: ['sql_server', 'long'], timeout: 600)

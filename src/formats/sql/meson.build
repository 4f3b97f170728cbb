# The T-SQL writer. Its output is tested by importing it again (tools/diagnosis/import/written_scripts_test.cpp).
sql_library = static_library(
    'ssbroute-sql',
    files('reserved_words.cpp', 'script.cpp', 'statements.cpp', 'tsql_text.cpp'),
    dependencies: ssbroute_dep,
)
sql_dep = declare_dependency(link_with: sql_library, dependencies: ssbroute_dep)

sql_tests = executable('sql-tests', 'tsql_text_test.cpp', dependencies: [sql_dep, gtest, gmock], override_options: 'optimization=0')
test('sql', sql_tests, protocol: 'gtest', suite: ['units', 'sql'])

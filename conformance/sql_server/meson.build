# SQL Server as the implementation under test.
recorder = custom_target(
    'recorder.cpp',
    output: 'recorder.cpp',
    input: 'recorder.sql',
    depend_files: embed,
    command: [python, embed, 'conformance/sql_server/recorder.hpp', '@OUTPUT@', 'sql_server_recorder=@INPUT@'],
)
sql_server_dependencies = [conformance_dep, sql_dep, status_dep]
sql_server_library = static_library(
    'ssbroute-sql-server',
    files('case_batches.cpp', 'judge.cpp', 'observation.cpp', 'results.cpp', 'safeguards.cpp', 'staging.cpp', 'suite_script.cpp'),
    recorder,
    dependencies: sql_server_dependencies,
)
sql_server_dep = declare_dependency(link_with: sql_server_library, dependencies: sql_server_dependencies)

if not with_tests
    subdir_done()
endif

sql_server_tests = executable(
    'sql-server-tests',
    'tests/observation_test.cpp',
    dependencies: [sql_server_dep, gtest, gmock],
    override_options: 'optimization=0',
)
test('sql server suite', sql_server_tests, env: {'GOLDEN': golden_directory}, protocol: 'gtest', suite: ['units', 'conformance'], timeout: 600)

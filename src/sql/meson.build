# The T-SQL writer. Its output is tested by importing it again (src/import/written_scripts_test.cpp).
sql_library = static_library(
    'ssbroute-sql',
    files('fix_script.cpp', 'script.cpp', 'statements.cpp'),
    dependencies: ssbroute_dep,
)
sql_dep = declare_dependency(link_with: sql_library, dependencies: ssbroute_dep)

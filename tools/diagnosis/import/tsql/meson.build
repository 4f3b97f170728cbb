# Scripts to statements. The parser is a separate library because PEGTL is slow to compile.
parser_library = static_library(
    'ssbroute-tsql-parser',
    files('sqlcmd_line.cpp', 'syntax_tree.cpp'),
    dependencies: [catalogue_dep, pegtl],
)
tsql_library = static_library(
    'ssbroute-tsql',
    files(
        'batch.cpp',
        'broker_text.cpp',
        'checker.cpp',
        'classifier.cpp',
        'condition_builder.cpp',
        'dialogs.cpp',
        'error_handling.cpp',
        'evaluation.cpp',
        'excerpt.cpp',
        'executor.cpp',
        'expression_builder.cpp',
        'fact_recorder.cpp',
        'interpreter.cpp',
        'liquibase.cpp',
        'markdown.cpp',
        'outline.cpp',
        'parse.cpp',
        'paths.cpp',
        'procedures.cpp',
        'prose.cpp',
        'remarks.cpp',
        'run_script.cpp',
        'session.cpp',
        'source_text.cpp',
        'sqlcmd.cpp',
        'statement.cpp',
        'statement_builder.cpp',
        'teardown.cpp',
        'text_length.cpp',
    ),
    link_with: parser_library,
    dependencies: catalogue_dep,
)
tsql_dep = declare_dependency(link_with: [tsql_library, parser_library], dependencies: catalogue_dep)

tsql_tests = executable(
    'tsql-tests',
    files(
        'batch_test.cpp',
        'evaluation_test.cpp',
        'grammar_test.cpp',
        'interpreter_test.cpp',
        'markdown_test.cpp',
        'parse_hostile_test.cpp',
        'parse_test.cpp',
        'sqlcmd_test.cpp',
    ),
    dependencies: [tsql_dep, pegtl, gtest, gmock],
    override_options: 'optimization=0',
)
test('tsql', tsql_tests, protocol: 'gtest', suite: ['units', 'tsql'], timeout: 300)

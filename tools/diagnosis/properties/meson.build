# The diagnosis and its fixes, on generated estates.
estate_properties = executable(
    'estate-properties',
    files('estates/deployment.cpp', 'estates/diagnosis_test.cpp', 'estates/generator.cpp', 'estates/one_answer_test.cpp'),
    dependencies: [api_dep, formats_dep, rapidcheck, gtest],
    override_options: 'optimization=0',
)
foreach name, estates : {'estate-properties': 50, 'estate-properties (long)': 200}
    test(
        name,
        estate_properties,
        protocol: 'gtest',
        env: rapidcheck_runs[estates.to_string()],
        suite: name.endswith('(long)') ? ['property-tests', 'long'] : 'property-tests',
        timeout: 900,
    )
endforeach

# Doubt and unused input, from the files to the verdict.
script_properties = executable(
    'script-properties',
    files(
        'scripts/branches_test.cpp',
        'scripts/changes_test.cpp',
        'scripts/errors_test.cpp',
        'scripts/examples_test.cpp',
        'scripts/export_order_test.cpp',
        'scripts/fallback_routes_test.cpp',
        'scripts/findings_test.cpp',
        'scripts/identifiers_test.cpp',
        'scripts/later_export_test.cpp',
        'scripts/liquibase_test.cpp',
        'scripts/missing_input_test.cpp',
        'scripts/omissions_test.cpp',
        'scripts/previews_test.cpp',
        'scripts/projects_test.cpp',
        'scripts/queues_test.cpp',
        'scripts/reader_test.cpp',
        'scripts/saved_placeholders_test.cpp',
        'scripts/senders_test.cpp',
        'scripts/teardown_test.cpp',
        'scripts/values_test.cpp',
        'scripts/wrong_identifiers_test.cpp',
    ),
    dependencies: [api_dep, formats_dep, rapidcheck, gtest, gmock],
    override_options: 'optimization=0',
)
test(
    'script properties',
    script_properties,
    protocol: 'gtest',
    env: rapidcheck_runs['200'],
    suite: 'property-tests',
    timeout: 900,
)

# A separate program, because a --gtest_filter argument would override the filter of `./dev check`.
name_properties = executable(
    'name-properties',
    files('scripts/names_test.cpp'),
    dependencies: [api_dep, formats_dep, rapidcheck, gtest, gmock],
    override_options: 'optimization=0',
)
foreach name, inputs : {'server names': 20, 'server names (long)': 200}
    test(
        name,
        name_properties,
        protocol: 'gtest',
        env: rapidcheck_runs[inputs.to_string()],
        suite: name.endswith('(long)') ? ['property-tests', 'long'] : 'property-tests',
        timeout: 900,
    )
endforeach

statement_pairs = executable(
    'statement-pairs',
    files('scripts/statement_pairs_test.cpp'),
    dependencies: [api_dep, formats_dep, gtest],
    override_options: 'optimization=0',
)
test(
    'statement pairs',
    statement_pairs,
    protocol: 'gtest',
    suite: ['property-tests', 'long'],
    timeout: 900,
)

rapidcheck = dependency('rapidcheck', method: 'cmake', modules: ['rapidcheck'])
property_include = include_directories('.')

# RapidCheck's generators, over those of src/generation.
generators_library = static_library(
    'ssbroute-generators',
    files(
        'support/generators.cpp',
        'support/show.cpp',
    ),
    include_directories: property_include,
    dependencies: [generation_dep, formats_dep, rapidcheck],
)
generators_dep = declare_dependency(
    link_with: generators_library,
    include_directories: property_include,
    dependencies: [generation_dep, formats_dep, rapidcheck],
)

# One file for each section of spec/routing.md. `--list-properties` prints which rules each property is about.
property_tests = executable(
    'property-tests',
    files(
        'choosing_a_route_test.cpp',
        'disabled_broker_test.cpp',
        'finding_matching_routes_test.cpp',
        'index_and_cache_test.cpp',
        'laws_test.cpp',
        'locating_the_destination_service_test.cpp',
        'over_time_test.cpp',
        'permitted_and_contested_test.cpp',
        'readings_test.cpp',
        'reply_messages_test.cpp',
        'route_definitions_test.cpp',
        'routing_process_test.cpp',
        'sending_on_test.cpp',
        'support/asking.cpp',
        'support/main.cpp',
        'support/property.cpp',
        'terms_and_values_test.cpp',
    ),
    dependencies: [generators_dep, conformance_dep, dependency('gtest')],
    override_options: 'optimization=0',
)
# Which rules and readings each property is about; the site shows it.
properties = custom_target(
    'properties.json',
    output: 'properties.json',
    capture: true,
    command: [property_tests, '--list-properties'],
)
# The same scenarios every time, as many as mutants are tried on; RC_PARAMS="max_success=100000" in the environment of the program for
# others.
test(
    'properties',
    property_tests,
    protocol: 'gtest',
    env: {'RC_PARAMS': 'max_success=200 seed=20260101'},
    suite: 'property-tests',
    timeout: 900,
)

if not with_diagnosis
    subdir_done()
endif

# The diagnosis and its fixes, on generated estates.
estate_properties = executable(
    'estate-properties',
    files('estates/deployment.cpp', 'estates/diagnosis_test.cpp', 'estates/generator.cpp', 'estates/one_answer_test.cpp'),
    include_directories: property_include,
    dependencies: [api_dep, formats_dep, rapidcheck, gtest],
    override_options: 'optimization=0',
)
test(
    'estate-properties',
    estate_properties,
    protocol: 'gtest',
    env: {'RC_PARAMS': 'max_success=200 seed=20260101'},
    suite: 'property-tests',
    timeout: 300,
)

# Doubt, from T-SQL to the verdict.
script_properties = executable(
    'script-properties',
    files('scripts/branches_test.cpp', 'scripts/examples_test.cpp', 'scripts/findings_test.cpp'),
    include_directories: property_include,
    dependencies: [api_dep, formats_dep, rapidcheck, gtest, gmock],
    override_options: 'optimization=0',
)
test(
    'script properties',
    script_properties,
    protocol: 'gtest',
    env: {'RC_PARAMS': 'max_success=200 seed=20260101'},
    suite: 'property-tests',
    timeout: 900,
)

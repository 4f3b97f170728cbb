property_include = include_directories('.')

property_options = {
    'include_directories': property_include,
    'dependencies': [scenario_generation_dep, decision_formats_dep, rapidcheck, gtest_without_main],
    'override_options': ['optimization=0'],
}
property_runner = static_library(
    'property-runner',
    files(
        'support/asking.cpp',
        'support/assertions.cpp',
        'support/counterexample.cpp',
        'support/generators.cpp',
        'support/main.cpp',
        'support/odds.cpp',
        'support/planted_routes.cpp',
        'support/property.cpp',
        'support/runner.cpp',
        'support/shrinking_dice.cpp',
        'support/similar_values.cpp',
        'support/situations.cpp',
    ),
    kwargs: property_options,
)
# One file for each section of spec/routing.md.
decision_properties = static_library(
    'decision-properties',
    files(
        'choosing_a_route_test.cpp',
        'disabled_broker_test.cpp',
        'finding_matching_routes_test.cpp',
        'index_and_cache_test.cpp',
        'locating_the_destination_service_test.cpp',
        'main_invariants_test.cpp',
        'permitted_and_contested_test.cpp',
        'readings_test.cpp',
        'reply_messages_test.cpp',
        'route_definitions_test.cpp',
        'routing_process_test.cpp',
        'sending_on_test.cpp',
        'terms_and_values_test.cpp',
        'value_equality_test.cpp',
    ),
    kwargs: property_options,
)
# These need the conformance kit and the simulator, which the suite `specification` does not build.
further_options = property_options + {'dependencies': property_options['dependencies'] + [conformance_dep]}
simulating = static_library('simulating', 'support/simulating.cpp', kwargs: further_options)
further_properties = static_library(
    'law-and-timeline-properties',
    files('laws_test.cpp', 'mirroring_test.cpp', 'outcome_verdicts_test.cpp', 'over_time_test.cpp', 'readings_over_time_test.cpp', 'recovery_test.cpp', 'repeated_steps_test.cpp'),
    link_with: simulating,
    kwargs: further_options,
)
foreach name, part : {'decision-properties': decision_properties, 'law-and-timeline-properties': further_properties}
    test(
        name,
        executable(name, link_whole: [property_runner, part], kwargs: property_options),
        protocol: 'gtest',
        env: rapidcheck_runs['200'],
        suite: name == 'decision-properties' ? ['property-tests', 'specification', 'routing', 'oracle'] : 'property-tests',
        timeout: 900,
    )
endforeach

test(
    'counterexamples and shares',
    executable(
        'counterexample-test',
        files('support/counterexample_test.cpp', 'support/runner_test.cpp'),
        link_whole: [property_runner, simulating],
        kwargs: further_options,
    ),
    protocol: 'gtest',
    env: rapidcheck_runs['200'],
    suite: 'property-tests',
    timeout: 300,
)

# Both sets in one program, for the mutation tests.
executable('property-tests', link_whole: [property_runner, decision_properties, further_properties], kwargs: property_options)

subdir('fuzzing')

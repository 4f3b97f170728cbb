# Random scenarios: for `ssbroute fuzz`, the derived cases, the property tests and the fuzz targets.
generation_library = static_library(
    'ssbroute-generation',
    files(
        'conventions.cpp',
        'drawing.cpp',
        'padded_scenario.cpp',
        'padding.cpp',
        'real_addresses.cpp',
        'real_identifiers.cpp',
        'real_names.cpp',
        'real_times.cpp',
        'scenario_parts.cpp',
        'simpler.cpp',
        'substitution.cpp',
    ),
    include_directories: conformance_include,
    dependencies: ssbroute_dep,
    kwargs: part_of_testing_library,
)
scenario_generation_dep = declare_dependency(
    link_with: generation_library,
    include_directories: conformance_include,
    dependencies: ssbroute_dep,
)

if with_tests
    # For property-tests/mutation.
    executable('random-scenarios', 'random_scenarios.cpp', dependencies: [scenario_generation_dep, decision_formats_dep])
endif

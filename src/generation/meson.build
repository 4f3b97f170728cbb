# Random scenarios and timelines: for `ssbroute fuzz`, the property tests and the fuzz targets.
generation_library = static_library(
    'ssbroute-generation',
    files(
        'conventions.cpp',
        'drawing.cpp',
        'networks.cpp',
        'padding.cpp',
        'real_addresses.cpp',
        'real_identifiers.cpp',
        'real_names.cpp',
        'real_times.cpp',
        'scenario_parts.cpp',
        'simpler.cpp',
        'simpler_timelines.cpp',
        'substitution.cpp',
        'timelines.cpp',
    ),
    dependencies: delivery_dep,
)
generation_dep = declare_dependency(link_with: generation_library, dependencies: delivery_dep)

if with_tests
    # For property-tests/mutation.
    random_scenarios = executable('random-scenarios', 'random_scenarios.cpp', dependencies: [generation_dep, formats_dep])
endif

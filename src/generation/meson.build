# Random scenarios and timelines: for `ssbroute fuzz`, the property tests and the fuzz targets.
generation_library = static_library(
    'ssbroute-generation',
    files(
        'conventions.cpp',
        'drawing.cpp',
        'padding.cpp',
        'padded_scenario.cpp',
        'real_addresses.cpp',
        'real_identifiers.cpp',
        'real_names.cpp',
        'real_times.cpp',
        'scenario_parts.cpp',
        'simpler.cpp',
        'substitution.cpp',
    ),
    dependencies: ssbroute_dep,
    build_by_default: whole,
)
scenario_generation_dep = declare_dependency(link_with: generation_library, dependencies: ssbroute_dep)
if not whole
    subdir_done()
endif

timeline_generation_library = static_library(
    'ssbroute-timeline-generation',
    files('networks.cpp', 'simpler_timelines.cpp', 'timelines.cpp'),
    dependencies: [scenario_generation_dep, delivery_dep],
)
generation_dep = declare_dependency(link_with: timeline_generation_library, dependencies: [scenario_generation_dep, delivery_dep])

if with_tests
    # For property-tests/mutation.
    random_scenarios = executable('random-scenarios', 'random_scenarios.cpp', dependencies: [generation_dep, formats_dep])
endif

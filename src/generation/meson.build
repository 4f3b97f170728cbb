# Scenarios by chance: for `ssbroute fuzz`, the property tests and the fuzz targets.
generation_library = static_library(
    'ssbroute-generation',
    files('drawing.cpp', 'scenario_parts.cpp', 'simpler.cpp'),
    dependencies: ssbroute_dep,
)
generation_dep = declare_dependency(link_with: generation_library, dependencies: ssbroute_dep)

if with_tests
    # For property-tests/mutation.
    random_scenarios = executable('random-scenarios', 'random_scenarios.cpp', dependencies: [generation_dep, formats_dep])
endif

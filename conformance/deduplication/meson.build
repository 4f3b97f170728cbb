# The probe for identical-route deduplication, for both `conform` and the testing library.
deduplication_library = static_library(
    'ssbroute-deduplication',
    files('probe.cpp', 'shapes.cpp'),
    dependencies: verdicts_dep,
    kwargs: part_of_testing_library,
)
deduplication_dep = declare_dependency(link_with: deduplication_library, dependencies: verdicts_dep)

# The library for other people's tests. It is self-contained, because it calls private functions of the other libraries.
testing_objects = []
foreach part : [ssbroute_library, io_library, formats_library, generation_library, corpus_library, derived_library, outcome_judge_library, verdicts_library, deduplication_library]
    testing_objects += part.extract_all_objects(recursive: false)
endforeach
testing_library = static_library(
    'ssbroute-testing',
    files('core.cpp', 'family_run.cpp', 'judging.cpp'),
    objects: testing_objects,
    include_directories: [conformance_include, public_include],
    dependencies: [ssbroute_dep, json],
    kwargs: part_of_testing_library,
    install: not meson.is_subproject(),
)
testing_dep = declare_dependency(link_with: testing_library, include_directories: public_include, dependencies: ssbroute_dep)
if not meson.is_subproject()
    install_subdir('include/ssbroute/testing', install_dir: get_option('includedir') / 'ssbroute', install_tag: 'devel')
endif

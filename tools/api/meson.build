# What the command line and the bindings both say: JSON in, JSON out.
specification = custom_target(
    'specification.cpp',
    output: 'specification.cpp',
    input: [
        meson.project_source_root() / 'spec' / 'routing.md',
        meson.project_source_root() / 'spec' / 'readings.md',
        meson.project_source_root() / 'spec' / 'profiles' / 'literal.json',
        meson.project_source_root() / 'spec' / 'profiles' / 'preferred.json',
        meson.project_source_root() / 'spec' / 'profiles' / 'reported.json',
    ],
    depend_files: embed,
    command: [
        python,
        embed,
        'api/embedded.hpp',
        '@OUTPUT@',
        'routing=@INPUT0@',
        'readings=@INPUT1@',
        'literal_profile=@INPUT2@',
        'preferred_profile=@INPUT3@',
        'reported_profile=@INPUT4@',
    ],
)

oracle_api_library = static_library(
    'ssbroute-oracle-api',
    files('catalogue.cpp', 'oracle.cpp', 'path_search.cpp'),
    specification,
    include_directories: tools_include,
    dependencies: [formats_dep, outcome_judge_dep, picture_dep],
)
oracle_api_dep = declare_dependency(
    link_with: oracle_api_library,
    include_directories: tools_include,
    dependencies: [formats_dep, outcome_judge_dep, picture_dep],
)

oracle_api_tests = executable(
    'oracle-api-tests',
    files('catalogue_test.cpp', 'oracle_test.cpp'),
    dependencies: [oracle_api_dep, gtest, gmock],
    override_options: 'optimization=0',
)
test('oracle api', oracle_api_tests, protocol: 'gtest', suite: ['units', 'api'])

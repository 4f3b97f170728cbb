released_editions = custom_target(
    output: 'released_editions.cpp',
    input: ['../../golden/edition-1.txt', '../../golden/edition-2.txt', '../../golden/edition-3.txt', '../../golden/edition-4.txt'],
    depend_files: embed,
    command: [
        [python, embed, 'conformance/derived/edition.hpp', '@OUTPUT@'],
        ['edition_1=@INPUT0@', 'edition_2=@INPUT1@', 'edition_3=@INPUT2@', 'edition_4=@INPUT3@'],
    ],
)
derived_library = static_library(
    'ssbroute-derived',
    files(
        'catalog_probes.cpp',
        'contexts.cpp',
        'decoy_routes.cpp',
        'derived_cases.cpp',
        'disguises.cpp',
        'draft.cpp',
        'edition.cpp',
        'json_probes.cpp',
        'near_misses.cpp',
        'request_json.cpp',
        'sequence_probes.cpp',
        'sites.cpp',
        'size_probes.cpp',
        'value_probes.cpp',
    ),
    released_editions,
    include_directories: include_directories('../..'),
    dependencies: [formats_dep, generation_dep],
)
derived_dep = declare_dependency(
    link_with: derived_library,
    include_directories: include_directories('../..'),
    dependencies: [formats_dep, generation_dep],
)

released_editions = custom_target(
    output: 'released_editions.cpp',
    input: [
        golden_directory / 'editions/edition-1.txt',
        golden_directory / 'editions/edition-2.txt',
        golden_directory / 'editions/edition-3.txt',
        golden_directory / 'editions/edition-4.txt',
        golden_directory / 'editions/edition-5.txt',
        golden_directory / 'editions/edition-6.txt',
    ],
    depend_files: embed,
    command: [
        [python, embed, 'conformance/derived/edition.hpp', '@OUTPUT@'],
        ['edition_1=@INPUT0@', 'edition_2=@INPUT1@', 'edition_3=@INPUT2@'],
        ['edition_4=@INPUT3@', 'edition_5=@INPUT4@', 'edition_6=@INPUT5@'],
    ],
)
bundled_corpus = custom_target(
    output: 'golden-corpus.txt',
    depfile: 'golden-corpus.d',
    command: [python, bundle, 'corpus', golden_directory, '@OUTPUT@', '@DEPFILE@'],
)
embedded_corpus = custom_target(
    output: 'golden_corpus.cpp',
    input: bundled_corpus,
    command: [python, embed, 'conformance/derived/built_in_cases.hpp', '@OUTPUT@', 'golden_corpus=@INPUT@'],
)
# A library of its own, so that editing a golden file recompiles nothing else.
corpus_library = static_library(
    'ssbroute-corpus',
    embedded_corpus,
    include_directories: conformance_include,
    dependencies: decision_formats_dep,
    kwargs: part_of_testing_library,
)
derived_library = static_library(
    'ssbroute-derived',
    files(
        'base_cases.cpp',
        'built_in_cases.cpp',
        'catalog_probes.cpp',
        'contexts.cpp',
        'decoy_routes.cpp',
        'derived_cases.cpp',
        'edition.cpp',
        'json_probes.cpp',
        'mutable_case.cpp',
        'near_misses.cpp',
        'outcome_preserving_changes.cpp',
        'probes.cpp',
        'request_json.cpp',
        'rule_paths.cpp',
        'sequence_probes.cpp',
        'size_probes.cpp',
        'value_probes.cpp',
    ),
    released_editions,
    dependencies: [decision_formats_dep, scenario_generation_dep],
    kwargs: part_of_testing_library,
)
derived_dep = declare_dependency(
    link_with: [derived_library, corpus_library],
    dependencies: [decision_formats_dep, scenario_generation_dep],
)

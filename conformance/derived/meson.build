released_ids = custom_target(
    output: 'released-ids.txt',
    depfile: 'released-ids.d',
    command: [python, bundle, 'editions', golden_directory / 'editions', '@OUTPUT@', '@DEPFILE@'],
)
released_editions = custom_target(
    output: 'released_editions.cpp',
    input: released_ids,
    command: [python, embed, 'conformance/derived/edition.hpp', '@OUTPUT@', 'released_ids=@INPUT@'],
)
released_outcomes = custom_target(
    output: 'released_outcomes.cpp',
    input: golden_directory / 'editions/contested.txt',
    command: [python, embed, 'conformance/derived/pinned_outcomes.hpp', '@OUTPUT@', 'released_contested_outcomes=@INPUT@'],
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
    [embedded_corpus, released_editions, released_outcomes],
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
        'pinned_outcomes.cpp',
        'probes.cpp',
        'request_json.cpp',
        'rule_paths.cpp',
        'sequence_probes.cpp',
        'size_probes.cpp',
        'value_probes.cpp',
    ),
    dependencies: [decision_formats_dep, scenario_generation_dep],
    kwargs: part_of_testing_library,
)
derived_dep = declare_dependency(
    link_with: [derived_library, corpus_library],
    dependencies: [decision_formats_dep, scenario_generation_dep],
)

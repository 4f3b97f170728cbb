# For harnesses in other languages; the program has the corpus inside.
golden_install_directory = get_option('datadir') / 'ssbroute' / 'golden'
foreach folder : ['choices', 'definitions', 'errata', 'examples', 'readings', 'rules', 'timelines']
    install_subdir(folder, install_dir: golden_install_directory)
endforeach

if not with_tests
    subdir_done()
endif

# For harnesses in other languages.
flat_corpus = custom_target(
    'corpus.jsonl',
    output: 'corpus.jsonl',
    capture: true,
    command: [program, 'cases', '--no-derived'],
)

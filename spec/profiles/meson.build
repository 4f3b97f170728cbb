install_data('preferred.json', 'reported.json', install_dir: get_option('datadir') / 'ssbroute' / 'profiles')

if with_tests
    test(
        'profiles',
        python,
        args: [files('check_profiles.py'), program.full_path()],
        depends: program,
        protocol: 'tap',
        suite: 'spec',
    )
endif

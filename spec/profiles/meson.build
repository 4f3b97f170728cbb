install_data('default.json', 'literal.json', 'preferred.json', 'reported.json', install_dir: get_option('datadir') / 'ssbroute' / 'profiles')

if with_tests
    test(
        'profiles',
        python,
        args: [files('check_profiles.py'), program.full_path(), 'default', 'preferred', 'reported'],
        depends: program,
        protocol: 'tap',
        suite: 'spec',
        timeout: 300,
    )
    test(
        'literal profile',
        python,
        args: [files('check_profiles.py'), program.full_path(), 'literal'],
        depends: program,
        protocol: 'tap',
        suite: ['spec', 'long'],
        timeout: 300,
    )
endif

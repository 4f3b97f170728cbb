# `./dev site` builds it; without it these tests say so and are skipped.
if get_option('b_sanitize') == 'none'
    site = meson.project_source_root() / 'build-site'
    pages = meson.project_source_root() / 'build-site-pages/pages'
    test(
        'site',
        python,
        args: [files('check_site.py'), site, flat_corpus],
        protocol: 'tap',
        suite: 'site',
        timeout: 120,
    )
    test(
        'site documents',
        if_present,
        args: [pages, python.full_path(), files('../docs/check_examples.py'), program.full_path(), pages],
        depends: program,
        protocol: 'tap',
        suite: 'site',
        timeout: 120,
    )
    foreach name : ['site', 'playground', 'editing', 'estate', 'estate-input', 'servers', 'sharing', 'phone']
        test(
            name + ' in a browser',
            node_test,
            args: [meson.current_source_dir() / 'browser-tests/node_modules', files('browser-tests/@0@.test.mjs'.format(name))],
            env: {'SITE': site, 'CORPUS': flat_corpus.full_path(), 'PROGRAM': program.full_path()},
            depends: [flat_corpus, program],
            protocol: 'tap',
            suite: 'site',
            priority: 2,
            timeout: 600,
        )
    endforeach
endif

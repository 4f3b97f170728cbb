# The playground's unit tests. Without the packages that `./dev site` installs, they are skipped.
if get_option('b_sanitize') == 'none'
    foreach name : [
        'answering',
        'corpus',
        'estate/local-files',
        'estate/replacing',
        'estate/shared-import',
        'estate/state',
        'estate/wording',
        'history',
        'notes',
        'problems',
        'routes',
        'scenario',
        'selection',
        'share',
        'state',
        'takeaway',
        'values',
        'way',
        'words',
    ]
        test(
            'playground ' + name,
            node_test,
            args: [meson.current_source_dir() / 'node_modules', files('@0@.test.mjs'.format(name))],
            protocol: 'tap',
            suite: 'site',
        )
    endforeach
endif

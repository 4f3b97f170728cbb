# The command line. The diagnosis adds its own files to command_tests.
command_tests += files(
    'decide.bats',
    'file_formats.bats',
    'program.bats',
    'rules.bats',
    'serve.bats',
    'simulate.bats',
    'simulate_summary.bats',
)

fs = import('fs')
command_environment = environment({'SSBROUTE': program.full_path(), 'SANITIZE': get_option('b_sanitize')})
# These tests start Python hundreds of times: the one that Meson found, not a version manager's slow wrapper.
command_environment.prepend('PATH', fs.parent(python.full_path()))
bats_filter = ['--filter-tags', with_diagnosis ? '!browser' : '!browser,!diagnosis']

foreach file : command_tests
    test(
        'command @0@'.format(fs.stem(file)),
        bats,
        args: [bats_filter, file],
        env: command_environment,
        depends: program,
        protocol: 'tap',
        suite: ['commands', 'cli'],
        timeout: 600,
    )
endforeach

# The command line. The diagnosis adds its own files to command_tests.
command_tests += files(
    'check_decisions.bats',
    'check_history.bats',
    'decide.bats',
    'file_formats.bats',
    'oracle_page.bats',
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
bats_tags = with_diagnosis ? '!browser' : '!browser,!diagnosis'

foreach file : command_tests
    name = 'command ' + fs.stem(file)
    common = {'env': command_environment, 'depends': program, 'protocol': 'tap', 'timeout': 600}
    test(name, bats, args: ['--filter-tags', bats_tags + ',!long', file], suite: ['commands', 'cli'], kwargs: common)
    if fs.read(file).contains('tags=long') or fs.read(file).contains(',long')
        test(name + ' (long)', bats, args: ['--filter-tags', bats_tags + ',long', file], suite: ['commands', 'long'], kwargs: common)
    endif
endforeach

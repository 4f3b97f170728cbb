# The completion script and the man page.
install_data('completion.bash', rename: 'ssbroute', install_dir: get_option('datadir') / 'bash-completion' / 'completions')

# The man page is generated from the program's help, so the program must run on the build machine.
if meson.can_run_host_binaries()
    man_page = custom_target(
        'ssbroute.1',
        output: 'ssbroute.1',
        command: [python, files('man_page.py'), program, '@OUTPUT@'],
        install: true,
        install_dir: get_option('mandir') / 'man1',
        install_tag: 'man',
    )
endif

# The targets that must be built before a test can run `meson install`.
installed = [program, ssbroute_library, shared_ssbroute_library, testing_library]
if meson.can_run_host_binaries()
    installed += man_page
endif

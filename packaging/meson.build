# The completion script, the man page, and the pkg-config and CMake files.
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

# The flags are explicit, because Meson would otherwise make users depend on all of the build dependencies.
pkgconfig = import('pkgconfig')
pkgconfig.generate(
    name: 'ssbroute',
    description: 'The executable specification of SQL Server Service Broker routing',
    libraries: ['-L${libdir}', '-lssbroute'],
    libraries_private: '-lfmt',
    subdirs: ['.', 'ssbroute'],
)
pkgconfig.generate(
    name: 'ssbroute-testing',
    description: 'Conformance tests and generators for a Service Broker router',
    libraries: ['-L${libdir}', '-lssbroute-testing'],
    requires: 'fmt',
    subdirs: ['.', 'ssbroute'],
)
cmake = import('cmake')
cmake.write_basic_package_version_file(name: 'ssbroute', version: meson.project_version(), compatibility: 'SameMajorVersion')
cmake.configure_package_config_file(
    name: 'ssbroute',
    input: 'ssbroute-config.cmake.in',
    configuration: {'LIBDIR': get_option('libdir'), 'INCLUDEDIR': get_option('includedir')},
)

# The targets that must be built before a test can run `meson install`.
installed = [program, ssbroute_library, shared_ssbroute_library, testing_library]
if meson.can_run_host_binaries()
    installed += man_page
endif

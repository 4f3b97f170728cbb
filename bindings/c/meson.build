# The C interface: a library of its own, with nothing but what its header declares.
add_languages('c', native: false)

exported = meson.current_source_dir() / 'ssbroute.map'
c_interface_library = library(
    'ssbroute-c',
    'ssbroute.cpp',
    dependencies: api_dep,
    link_args: cpp.get_supported_link_arguments('-Wl,--version-script=' + exported),
    link_depends: exported,
    version: meson.project_version(),
    soversion: '1',
    install: true,
)
installed += c_interface_library
install_headers('ssbroute.h')
pkgconfig.generate(
    name: 'ssbroute-c',
    description: 'The executable specification of SQL Server Service Broker routing, in C',
    libraries: ['-L${libdir}', '-lssbroute-c'],
)

if not with_tests
    subdir_done()
endif

c_interface_test = executable(
    'ssbroute-c-test',
    'ssbroute_test.c',
    c_args: ['-DVERSION="@0@"'.format(meson.project_version())],
    override_options: 'c_std=c11',
    link_with: c_interface_library,
    # Meson 1.7 does not pass these on if the library is static.
    dependencies: [pugixml, utf8proc],
)
test('C interface', c_interface_test, protocol: 'tap', suite: 'units')

native_verdicts = executable(
    'native-verdicts',
    'native_verdicts.cpp',
    link_with: c_interface_library,
    dependencies: [testing_dep, json, pugixml, utf8proc],
    override_options: 'optimization=0',
)

# Python cannot load a library that is sanitized or static.
if get_option('b_sanitize') == 'none' and get_option('default_library') != 'static'
    test(
        'C interface from Python',
        python,
        args: [files('ctypes_test.py'), c_interface_library.full_path(), meson.project_version(), flat_corpus, program],
        depends: c_interface_library,
        protocol: 'tap',
        suite: 'long',
    )
    test(
        'C interface as its README shows it',
        python,
        args: [files('check_readme.py'), meson.project_build_root(), files('README.md')],
        # What is installed.
        depends: installed,
        protocol: 'tap',
        suite: 'long',
        timeout: 120,
        is_parallel: false,
    )
endif

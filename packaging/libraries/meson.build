# How other projects find the C++ libraries.
if for_browsers or (for_windows and whole)
    subdir_done()
endif

# A parent project gets the headers spelled as when installed, <ssbroute/ssbroute.hpp>, and none of the private dependencies.
public = {'include_directories': public_include, 'dependencies': expected}
meson.override_dependency('ssbroute', declare_dependency(link_with: ssbroute_library, kwargs: public))
if json.found()
    meson.override_dependency('ssbroute-testing', declare_dependency(link_with: testing_library, kwargs: public))
endif
if meson.is_subproject()
    subdir_done()
endif

# For the check in packaging/cmake.
if get_option('libraries_only')
    configure_file(
        output: 'ssbroute_abi.hpp',
        configuration: {
            'SSBROUTE_SIZEOF_STRING': cpp.sizeof('std::string', prefix: '#include <string>'),
            'SSBROUTE_SIZEOF_VECTOR': cpp.sizeof('std::vector<int>', prefix: '#include <vector>'),
        },
    )
endif

# The flags are explicit, because Meson would otherwise make users depend on all of the build dependencies.
pkgconfig = import('pkgconfig')
pkgconfig.generate(
    name: 'ssbroute',
    description: 'The executable specification of SQL Server Service Broker routing',
    libraries: ['-L${libdir}', '-lssbroute'],
)
pkgconfig.generate(
    name: 'ssbroute-testing',
    description: 'Conformance tests and generators for a Service Broker router',
    libraries: ['-L${libdir}', '-lssbroute-testing'],
)
is_static = get_option('default_library') == 'static'
cmake = import('cmake')
cmake.write_basic_package_version_file(name: 'ssbroute', version: meson.project_version(), compatibility: 'SameMajorVersion')
cmake.configure_package_config_file(
    name: 'ssbroute',
    input: 'ssbroute-config.cmake.in',
    configuration: {
        'LIBDIR': get_option('libdir'),
        'INCLUDEDIR': get_option('includedir'),
        'LIBRARY_TYPE': is_static ? 'STATIC' : 'SHARED',
        'LIBRARY_SUFFIX': is_static ? 'a' : 'so',
    },
)

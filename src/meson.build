# The reference implementation.
source_include = include_directories('.')
subdir('test_support')

configure_file(
    input: 'model/version.hpp.in',
    output: 'version.hpp',
    configuration: {'VERSION': meson.project_version()},
)

# The installed library combines these folders. Its headers include each other by relative path, so that a user's own
# model/route.hpp cannot replace ours.
subdir('text')
subdir('model')
subdir('routing')
subdir('oracle')
install_headers('ssbroute.hpp', subdir: 'ssbroute')

# The program has the library inside; other programs link it as they like.
ssbroute_library = static_library(
    'ssbroute',
    text_sources + model_sources + routing_sources + oracle_sources,
    include_directories: source_include,
    cpp_args: coverage_args,
    dependencies: [expected, fmt, utfcpp, test_build_dep],
    override_options: library_options,
    install: true,
)
shared_ssbroute_library = []
if get_option('default_library') != 'static'
    shared_ssbroute_library = shared_library(
        'ssbroute',
        link_whole: ssbroute_library,
        version: meson.project_version(),
        # Increase this and rename the Debian package when an installed type changes its layout, as Profile does with a new reading.
        soversion: '2',
        install: true,
    )
endif
ssbroute_dep = declare_dependency(
    link_with: ssbroute_library,
    include_directories: source_include,
    dependencies: [expected, fmt, utfcpp, test_build_dep],
)

unit_tests = executable(
    'unit-tests',
    text_tests + model_tests + routing_tests + oracle_tests,
    dependencies: [ssbroute_dep, gtest, gmock],
    # What tests do is short; compiling them is not.
    override_options: 'optimization=0',
)
test('unit', unit_tests, protocol: 'gtest', suite: ['units', 'text', 'model', 'routing', 'oracle', 'specification'])

if not json.found()
    subdir_done()
endif
subdir('io')
if whole
    subdir('delivery')
endif
subdir('formats')

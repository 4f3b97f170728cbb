project(
    'ssbroute',
    'cpp',
    version: '0.15.0',
    license: 'Apache-2.0',
    meson_version: '>=1.0.0',
    default_options: [
        'cpp_std=c++20',
        # No debug information: it would double the time to build.
        'optimization=2',
        'debug=false',
        'warning_level=3',
        'b_ndebug=if-release',
        # Most of the time of a whole build goes into the headers of libraries: compiling all files of a target as one takes a fifth of it.
        'unity=on',
        'unity_size=1000',
        # What is installed may be moved.
        'pkgconfig.relocatable=true',
    ],
)

# A project that has this one as a subproject gets only the libraries.
whole = not meson.is_subproject() and not get_option('libraries_only')
golden_directory = meson.current_source_dir() / 'golden'
subdir('packaging/compiler')
subdir('packaging/dependencies')

# The three tiers. Each builds on those before it.
subdir('src')
subdir('conformance')
subdir('packaging/libraries')
if not whole
    subdir_done()
endif
subdir('tools')

if for_browsers
    subdir('bindings/js')
    subdir_done()
endif

program = executable('ssbroute', program_sources, dependencies: cli_dep, install: true)
subdir('golden')
subdir('spec/profiles')
if for_windows
    subdir_done()
endif
subdir('packaging')
if with_diagnosis
    subdir('bindings/c')
endif
alias_target('installed', installed)

if not with_tests
    subdir_done()
endif

# Unit tests are declared beside their code. These tests span folders or need the program.
subdir('src/test_support/tools')
subdir('golden/checks')
subdir('property-tests')
subdir('tools/cli/tests')
subdir('conformance/tests')
subdir('spec')
subdir('tools/docs')
if with_diagnosis
    subdir('bindings/js/tests')
    subdir('tools/playground')
    subdir('tools/site')
endif
subdir('benchmarks')

# Third-party libraries. Where Debian has no suitable binary, ./dev unpacks the Debian source package into build-sources.
unpacked = '../../build-sources'

if for_browsers or (for_windows and meson.is_cross_build())
    # Header-only libraries work on any target. Symbolic links expose them without the rest of /usr/include.
    run_command(
        'sh', '-c', 'mkdir -p "$1" && for name in boost CLI fmt nlohmann tao tl utf8 utf8.h; do ln -sfn "/usr/include/$name" "$1/$name"; done', 'sh',
        meson.current_build_dir(),
        check: true,
    )
    headers = declare_dependency(compile_args: '-isystem' + meson.current_build_dir())
    expected = headers
    json = headers
    pegtl = headers
    cli11 = headers
    utfcpp = headers
    fmt = headers

    pugixml = declare_dependency(
        link_with: static_library('pugixml', unpacked / 'pugixml/src/pugixml.cpp', cpp_args: '-w'),
        include_directories: include_directories(unpacked / 'pugixml/src', is_system: true),
    )
    add_languages('c', native: false)
    utf8proc = declare_dependency(
        link_with: static_library('utf8proc', unpacked / 'utf8proc/utf8proc.c', c_args: ['-w', '-DUTF8PROC_STATIC']),
        include_directories: include_directories(unpacked / 'utf8proc', is_system: true),
        compile_args: '-DUTF8PROC_STATIC',
    )
else
    expected = dependency('tl-expected', version: '>=1.0', method: 'cmake', modules: ['tl::expected'])
    json = dependency('nlohmann_json', version: '>=3.11', required: not meson.is_subproject())
    cli11 = dependency('CLI11', version: '>=2.1', required: whole)
    pugixml = dependency('pugixml', version: '>=1.13', required: whole)

    # Upstream installs utfcpp in include/utf8cpp, where only its CMake package leads.
    utfcpp = []
    if not cpp.has_header('utf8.h')
        utfcpp = dependency('utf8cpp', method: 'cmake', not_found_message: 'utf8.h was not found; install utfcpp')
    endif

    diagnosis = whole ? get_option('diagnosis') : false
    pegtl = dependency('pegtl', version: ['>=3.2', '<4'], method: 'cmake', modules: ['taocpp::pegtl'], required: diagnosis)
    utf8proc = dependency('libutf8proc', version: '>=2.6', required: diagnosis)
    fmt = dependency('fmt', version: '>=9')
endif

# Only fmt's headers are used, so that a project can link the static libraries beside any version of fmt, or none.
# The tests' precompiled header is the exception: clang 14 cannot generate fmt's definitions from it.
if not get_option('precompile')
    fmt = declare_dependency(compile_args: '-DFMT_HEADER_ONLY', dependencies: fmt.partial_dependency(compile_args: true, includes: true))
endif

with_diagnosis = get_option('diagnosis').allowed() and pegtl.found() and utf8proc.found()
if whole
    summary('Commands for DBAs', with_diagnosis, bool_yn: true)
    if get_option('diagnosis').auto() and not with_diagnosis
        missing = pegtl.found() ? 'utf8proc 2.6 or later' : 'PEGTL 3.2 (version 4 is not supported)'
        warning('Building without the commands for DBAs and the C library, which need ' + missing)
    endif
endif

# Without tests nothing is looked for that only tests need, and every target that depends on it is left out.
tests = get_option('tests')
gtest = dependency('gtest', version: '>=1.12', main: true, required: tests, disabler: true)
gtest_without_main = dependency('gtest', version: '>=1.12', required: tests, disabler: true)
rapidcheck = dependency('rapidcheck', method: 'cmake', modules: ['rapidcheck'], required: tests, disabler: true)
gmock = dependency('gmock', required: tests, disabler: true)
with_tests = gtest.found() and gmock.found() and rapidcheck.found()
if tests.auto() and not with_tests
    warning('Building without the tests, which need GoogleTest, GoogleMock and RapidCheck')
    # Otherwise the unit tests alone could pass for the whole suite.
    gtest = disabler()
    gtest_without_main = disabler()
endif

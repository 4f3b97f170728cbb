project(
    'ssbroute',
    'cpp',
    version: '0.5.0',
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

cpp = meson.get_compiler('cpp')
add_project_arguments(
    cpp.get_supported_arguments(
        '-Wconversion',
        '-Wsign-conversion',
        '-Wshadow',
        '-Wnon-virtual-dtor',
        '-Wold-style-cast',
        '-Woverloaded-virtual',
        '-Wimplicit-fallthrough',
        '-Wmissing-declarations',
        # Aggregates are made with the members that matter; the others have defaults.
        '-Wno-missing-field-initializers',
        # What is compiled together with other files (unity) looks like a header to it.
        '-Wno-subobject-linkage',
        # g++ 13 and later report references obtained through a temporary view, such as RouteSet, which owns nothing.
        '-Wno-dangling-reference',
    ),
    language: 'cpp',
)

# Every file tells the fuzzing engine where it has been.
if get_option('fuzzing')
    add_project_arguments('-fsanitize=fuzzer-no-link', language: 'cpp')
endif

python = import('python').find_installation()

# A project that has this one as a subproject gets only the libraries.
whole = not meson.is_subproject()

# Without tests nothing is looked for that only tests need, and every target that depends on it is left out.
tests = get_option('tests')
with_tests = tests.enabled()
gtest = dependency('gtest', main: true, required: tests, disabler: true)
gtest_without_main = dependency('gtest', required: tests, disabler: true)
rapidcheck = dependency('rapidcheck', method: 'cmake', modules: ['rapidcheck'], required: tests, disabler: true)
gmock = dependency('gmock', required: tests, disabler: true)

for_browsers = host_machine.system() == 'emscripten'
for_windows = host_machine.system() == 'windows'

subdir('packaging/dependencies')
with_diagnosis = get_option('diagnosis').allowed() and pegtl.found() and utf8proc.found()
if whole
    summary('Commands for DBAs (need PEGTL and utf8proc)', with_diagnosis, bool_yn: true)
endif
subdir('src/test_support')
subdir('src')
if json.found() and not for_browsers
    subdir('src/generation')
    subdir('conformance/derived')
    subdir('conformance/verdicts')
    subdir('conformance/testing')
endif
if not whole
    subdir_done()
endif
subdir('src/system')
subdir('src/json')
subdir('src/files')
subdir('src/sql')
subdir('src/status')
subdir('src/picture')
if with_diagnosis
    subdir('src/import/catalog')
    subdir('src/import/tsql')
    subdir('src/import/exports')
    subdir('src/import')
    subdir('src/diagnosis')
    subdir('src/diagnosis/map')
endif
subdir('src/api')
if for_browsers
    subdir('src/cli')
    subdir('bindings/js')
    subdir_done()
endif
subdir('conformance')
subdir('conformance/exhaustive')
subdir('conformance/sql_server')
subdir('src/cli')

program = executable(
    'ssbroute',
    with_diagnosis ? 'src/cli/diagnosis/main.cpp' : 'src/cli/main_of_specification.cpp',
    for_windows ? import('windows').compile_resources('packaging/windows.rc', depend_files: 'packaging/windows.manifest') : [],
    dependencies: cli_dep,
    install: true,
)
subdir('golden')
subdir('spec/profiles')
# For Windows there is the program alone.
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

subdir('src/test_support/tools')
subdir('conformance/testing/tests')
subdir('property-tests')
subdir('property-tests/fuzzing')
subdir('property-tests/mutation')

fs = import('fs')
command_environment = environment({
    'SSBROUTE': program.full_path(),
    'ADAPTER': cpp_adapter.full_path(),
    'SAMPLE_TESTS': sample_tests.full_path(),
    'PRINT_VERDICTS': print_verdicts.full_path(),
    'SANITIZE': get_option('b_sanitize'),
})
# These tests start Python hundreds of times: the one that Meson found, not a version manager's slow wrapper.
command_environment.prepend('PATH', fs.parent(python.full_path()))
foreach file : command_tests + conformance_command_tests
    test(
        'command @0@'.format(fs.stem(file)),
        bats,
        args: ['--filter-tags', with_diagnosis ? '!browser' : '!browser,!diagnosis', file],
        env: command_environment,
        depends: file in command_tests ? program : [program, cpp_adapter, sample_tests, print_verdicts],
        protocol: 'tap',
        suite: file in command_tests ? ['commands', 'cli'] : 'commands',
        # Those of the conformance kit take longest: they begin.
        priority: file in conformance_command_tests ? 1 : 0,
        timeout: 600,
    )
endforeach
test(
    'report in a browser',
    bats,
    args: ['--filter-tags', 'browser', files('conformance/tests/conform_reports.bats')],
    env: command_environment,
    depends: program,
    protocol: 'tap',
    suite: 'site',
    timeout: 600,
)
test(
    'csharp router',
    bats,
    args: files('conformance/tests/csharp_router.bats'),
    env: command_environment,
    depends: program,
    protocol: 'tap',
    suite: 'dotnet',
    timeout: 600,
)

if with_diagnosis
    subdir('bindings/js/tests')
endif
subdir('spec/schema')
subdir('spec/model')
test(
    'wording of rules',
    python,
    args: [files('spec/check_wording.py', 'spec/routing.md'), 'src/model', 'src/routing', 'src/delivery'],
    workdir: meson.project_source_root(),
    protocol: 'tap',
    suite: ['model', 'routing', 'delivery', 'spec'],
)
test('cross-reference', python, args: files('spec/check_cross_reference.py'), protocol: 'tap', suite: 'spec')
test('errata', python, args: files('spec/check_errata.py'), protocol: 'tap', suite: 'spec')
subdir('benchmarks')
subdir('docs')

# A library that is sanitized, or built with the tests' precompiled header, does not link into an ordinary program.
if get_option('b_sanitize') == 'none' and not get_option('precompile')
    test(
        'installed library',
        bats,
        args: files('installed.bats'),
        env: {'BUILD': meson.project_build_root(), 'CXX': ' '.join(cpp.cmd_array())},
        # What is installed.
        depends: installed,
        protocol: 'tap',
        suite: ['docs', 'long'],
        timeout: 300,
        is_parallel: false,
    )
endif
test(
    'other projects',
    bats,
    args: files('../../packaging/libraries/projects.bats'),
    protocol: 'tap',
    suite: ['projects', 'packaging/cmake'],
    timeout: 1800,
)
test('excerpts', python, args: files('check_excerpts.py', '../../README.md', '../../docs/library.md'), protocol: 'tap', suite: 'docs')
test('evidence results', python, args: files('test_write_evidence.py'), suite: 'docs')
test('cases linked under the rules', python, args: [files('test_rule_links.py'), program], suite: ['docs', 'golden'], timeout: 120)
test('tiers', python, args: files('check_tiers.py'), protocol: 'tap', suite: ['docs', 'src', 'conformance', 'tools'])
test('setup of dev', bats, args: files('../../.ci/setup.bats'), protocol: 'tap', suite: '.ci')
test('test runs of dev', bats, args: files('../../.ci/test_runs.bats'), protocol: 'tap', suite: '.ci', timeout: 120)
# The manual covers the whole program.
if not with_diagnosis
    subdir_done()
endif
# What the documents show; what of it the site repeats is not run again.
test(
    'documents',
    python,
    args: [
        files('check_examples.py'),
        program.full_path(),
        files('../../CONTRIBUTING.md', '../../README.md', '../../golden/README.md'),
        meson.project_source_root() / 'docs',
        meson.project_source_root() / 'conformance',
        meson.project_source_root() / 'spec',
    ],
    depends: program,
    protocol: 'tap',
    suite: 'docs',
    timeout: 300,
)
test('README figures', python, args: [files('check_figures.py'), program], protocol: 'tap', suite: ['docs', 'long'], timeout: 120)
test('example checker', bats, args: files('check_examples.bats'), env: command_environment, depends: program, protocol: 'tap', suite: 'docs')
test('reference pages', python, args: [files('reference.py'), program.full_path(), '--check'], depends: program, suite: 'docs', timeout: 300)
test(
    'diagnostic examples',
    python,
    args: [files('check_diagnostics.py'), program.full_path()],
    depends: program,
    protocol: 'tap',
    suite: 'docs',
    timeout: 120,
)
test('demo', python, args: [files('demo.py'), program.full_path()], depends: program, suite: ['docs', 'long'], timeout: 120)
test(
    'links',
    python,
    args: [
        files('check_links.py'),
        ['README.md', 'CONTRIBUTING.md', 'bindings', 'conformance', 'docs', 'golden', 'property-tests', 'spec', 'src', 'tools'],
    ],
    workdir: meson.project_source_root(),
    protocol: 'tap',
    suite: 'docs',
)

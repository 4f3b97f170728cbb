subdir('schema')
subdir('model')
test(
    'wording of rules',
    python,
    args: [files('check_wording.py', 'routing.md'), 'src/model', 'src/routing', 'src/delivery'],
    workdir: meson.project_source_root(),
    protocol: 'tap',
    suite: ['model', 'routing', 'delivery', 'spec'],
)
test('cross-reference', python, args: files('check_cross_reference.py'), protocol: 'tap', suite: 'spec')
test('errata', python, args: files('check_errata.py'), protocol: 'tap', suite: 'spec')

# Three implementations of the rules answer alike; `./dev exhaust` asks them about every scenario of the scope.
model = files('model.py')
comparisons = {
    'model': [has_tool['clingo'] and has_tool['jsonpatch'], python, [model, '--golden', golden_directory]],
    'scope': [has_tool['clingo'], python, [files('../../conformance/exhaustive/exhaust.py'), '--every', '500', '--program', program]],
    # Names, identifiers and addresses that are spelled in odd ways, which the scope has not.
    'model on random scenarios': [
        has_tool['clingo'],
        program,
        ['fuzz', '--cases', '1000', '--seed', '1', '--impl', '"@0@" "@1@/model.py"'.format(python.full_path(), meson.current_source_dir())],
    ],
    'python router': [has_tool['jsonpatch'], python, [files('../../conformance/implementations/python/test_router.py'), '-v']],
}
# Each entry has: whether its tools were found, the command, and its arguments.
foreach name, entry : comparisons
    if entry[0]
        test(name, entry[1], args: entry[2], suite: ['evidence', 'spec/model'], timeout: 300)
    else
        test(name, skip, protocol: 'tap', suite: 'evidence')
    endif
endforeach
if with_diagnosis
    test('definitions', python, args: [files('check_definitions.py'), program], protocol: 'tap', suite: 'evidence', timeout: 300)
endif
test(
    'comparison',
    python,
    args: files('../../conformance/exhaustive/test_exhaust.py'),
    suite: 'evidence',
)
test(
    'python broker',
    python,
    args: [files('../../conformance/implementations/python/test_broker.py'), program, '-v'],
    suite: ['evidence', 'long'],
    # This is the longest test, so it starts first.
    priority: 2,
    timeout: 1200,
)

# The rules over time as state machines: the Promela models, and the machines of src/delivery against them.
test(
    'machines',
    python,
    args: [files('check_machines.py'), machine_steps],
    protocol: 'tap',
    suite: 'evidence',
    timeout: 600,
)

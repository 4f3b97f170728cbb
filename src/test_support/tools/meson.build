# The tests need only C++ libraries. A test that needs another tool is skipped without it, unless -Dtest_tools=enabled.
test_tools = get_option('test_tools')
skip = find_program('skip.sh')

bats = find_program('bats', version: '>=1.8', required: test_tools)
bats = bats.found() ? bats : skip
if_present = find_program('if_present.sh')
node_test = find_program('node_test.sh')

has_tool = {}
foreach name : ['clingo', 'dot', 'node', 'pgrep', 'spin']
    has_tool += {name: find_program(name, required: test_tools).found()}
endforeach
foreach name : ['jsonpatch', 'jsonschema']
    has_tool += {name: import('python').find_installation(modules: [name], required: test_tools).found()}
endforeach

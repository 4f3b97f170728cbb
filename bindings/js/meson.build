# The npm package, whole, in this folder of the build.
executable(
    'ssbroute',
    files('../c/ssbroute.cpp'),
    name_suffix: 'wasm',
    dependencies: api_dep,
    link_args: [
        '--no-entry',
        # Binaryen takes a minute, and makes the module an eighth smaller. The playground has it inline.
        '-O2',
        '-sALLOW_MEMORY_GROWTH',
        '-sFILESYSTEM=0',
        '-sTOTAL_STACK=1MB',
        '-sEXPORTED_FUNCTIONS=_malloc,_free',
    ],
)

# The command line for Node.js, built by ./dev package.
command = executable(
    'command',
    program_sources,
    name_suffix: 'js',
    dependencies: cli_dep,
    link_args: [
        '-sALLOW_MEMORY_GROWTH',
        '-sENVIRONMENT=node',
        '-sEXIT_RUNTIME',
        '-sNODERAWFS',
        # Otherwise it asks the network for a file.
        '-sWASM_ASYNC_COMPILATION=0',
        '--extern-pre-js',
        meson.current_source_dir() / 'start_with_node.js',
        '--pre-js',
        meson.current_source_dir() / 'settings.js',
    ],
    link_depends: ['settings.js', 'start_with_node.js'],
    build_by_default: false,
)
# The package's scripts are modules, Emscripten's is none.
executable_command = custom_target(
    'command.cjs',
    input: command,
    output: 'command.cjs',
    command: ['install', '-m', '755', '@INPUT@', '@OUTPUT@'],
    build_by_default: false,
)
man_page = custom_target(
    'ssbroute.1',
    output: 'ssbroute.1',
    command: [python, files('../../packaging/man_page.py'), executable_command, '@OUTPUT@'],
    build_by_default: false,
)
alias_target('node-command', executable_command, man_page)
configure_file(input: '../../packaging/completion.bash', output: 'completion.bash', copy: true)

configure_file(input: 'package.json', output: 'package.json', configuration: {'VERSION': meson.project_version()})
foreach file : ['README.md', 'ssbroute.d.ts', 'ssbroute.mjs']
    configure_file(input: file, output: file, copy: true)
endforeach
configure_file(input: '../../LICENSE', output: 'LICENSE', copy: true)

# The npm package that `./dev wasm` leaves, held to the program.
node = find_program('node', required: false)
javascript_environment = {
    'ROOT': meson.project_source_root(),
    'PACKAGE': meson.project_source_root() / 'build-wasm' / 'bindings' / 'js',
    'SSBROUTE': program.full_path(),
    'CORPUS': flat_corpus.full_path(),
}
# Once is enough: what is tested is the package, which no sanitizer sees.
if node.found() and get_option('b_sanitize') == 'none'
    foreach name : ['browser', 'files', 'package', 'routing_tables', 'same_answers']
        test(
            'JavaScript ' + name,
            node,
            args: ['--test-reporter=tap', files(name + '.test.mjs')],
            env: javascript_environment,
            depends: [program, flat_corpus],
            protocol: 'tap',
            suite: 'javascript',
            timeout: 300,
        )
    endforeach
endif

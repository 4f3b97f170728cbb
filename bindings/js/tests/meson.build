# The npm package that `./dev wasm` leaves, held to the program.
javascript_environment = {
    'ROOT': meson.project_source_root(),
    'PACKAGE': meson.project_source_root() / 'build-wasm' / 'bindings' / 'js',
    'SSBROUTE': program.full_path(),
    'NATIVE_VERDICTS': native_verdicts.full_path(),
    'CORPUS': flat_corpus.full_path(),
}
# Once is enough: what is tested is the package, which no sanitizer sees.
if get_option('b_sanitize') == 'none'
    foreach name : ['browser', 'files', 'package', 'routing_tables', 'same_answers', 'verdicts']
        test(
            'JavaScript ' + name,
            node_test,
            args: [meson.project_source_root() / 'bindings/js/node_modules', files(name + '.test.mjs')],
            env: javascript_environment,
            depends: [program, flat_corpus, native_verdicts],
            protocol: 'tap',
            suite: 'javascript',
            timeout: 300,
        )
    endforeach
endif

# Fuzz targets, with the interface of libFuzzer. Without -Dfuzzing=true they are programs that run their seeds once.
router = meson.project_source_root() / 'conformance/implementations/python/router.py'
fuzz_targets = {
    'scenario-reader': 'scenario_reader.cpp',
    'golden-reader': 'golden_reader.cpp',
    'protocol-line': 'protocol_line.cpp',
    'decision': 'decision.cpp',
    'network': 'network.cpp',
    'timeline-reader': 'timeline_reader.cpp',
}
import_targets = with_diagnosis ? import_fuzz_targets : {}
foreach name, source : fuzz_targets + import_targets
    seeds = name in import_targets ? import_fuzz_seeds : meson.current_source_dir() / 'seeds'
    target = executable(
        'fuzz-' + name,
        source,
        get_option('fuzzing') ? [] : 'replay.cpp',
        include_directories: property_include,
        dependencies: [conformance_dep, scenario_generation_dep, decision_formats_dep, name in import_targets ? import_dep : []],
        cpp_args: ['-DROUTER="@0@"'.format(router), '-Wno-missing-declarations'],
        override_options: get_option('fuzzing') ? [] : 'optimization=0',
        link_args: get_option('fuzzing') ? get_option('fuzzing_engine').split() : [],
    )
    test(
        'fuzz seeds ' + name,
        target,
        # An engine runs its seeds, too, and ends.
        args: (get_option('fuzzing') ? ['-runs=0'] : []) + [seeds / name],
        suite: 'units',
        timeout: 120,
    )
endforeach

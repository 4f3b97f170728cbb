# The environments of RapidCheck programs, by the number of runs. The caller's RC_PARAMS comes last, so its values win.
rapidcheck_runs = {}
foreach runs : ['20', '50', '200']
    parameters = environment({'RC_PARAMS': 'max_success=@0@ seed=20260101'.format(runs)}, method: 'prepend', separator: ' ')
    rapidcheck_runs += {runs: parameters}
endforeach

# Flags that `./dev check` and `./dev test` add to all targets. Both builds use clang.
sanitizer_args = []
if get_option('b_sanitize') != 'none'
    # Otherwise UBSan only prints its findings, and the test passes.
    sanitizer_args += '-fno-sanitize-recover=all'
endif
test_build_dep = [declare_dependency(compile_args: sanitizer_args)]

# Coverage counts are written only if LLVM_PROFILE_FILE is set.
coverage_args = []
if get_option('rule_coverage')
    coverage_args = ['-fprofile-instr-generate=/dev/null', '-fcoverage-mapping']
    add_project_link_arguments('-fprofile-instr-generate', language: 'cpp')
endif

if not get_option('precompile')
    subdir_done()
endif

# Meson precompiles headers per target, which saves nothing in a unity build. This header is shared by all targets, and
# its functions are compiled only once. It must be built with the same options as the files that use it.
shared_args = ['-fPIC', '-pthread', '-DGTEST_HAS_PTHREAD=1']
compile = [cpp.cmd_array()[-1], '-std=' + get_option('cpp_std'), '-O' + get_option('optimization'), shared_args, sanitizer_args]
if get_option('b_sanitize') != 'none'
    compile += '-fsanitize=' + get_option('b_sanitize')
endif
precompiled_header = custom_target(
    input: 'precompiled.hpp',
    output: 'precompiled.pch',
    depfile: 'precompiled.d',
    command: [
        compile,
        ['-D_FILE_OFFSET_BITS=64', '-I' + meson.project_source_root() / 'src', '-fpch-instantiate-templates', '-fpch-codegen'],
        # Without timestamps, a new checkout produces the same bytes, so ccache can reuse what was compiled with them.
        ['-Xclang', '-fno-pch-timestamp'],
        ['-MD', '-MF', '@DEPFILE@', '@INPUT@', '-o', '@OUTPUT@'],
    ],
)
precompiled_functions = custom_target(
    input: precompiled_header,
    output: 'precompiled.o',
    command: [compile, '-Qunused-arguments', '-ffunction-sections', '-c', '@INPUT@', '-o', '@OUTPUT@'],
)
test_build_dep += declare_dependency(
    sources: precompiled_header,
    compile_args: [shared_args, '-include-pch', precompiled_header.full_path()],
    # Some unused inline functions refer to symbols that their library does not export.
    link_args: cpp.first_supported_link_argument('-Wl,--gc-sections', '-Wl,-dead_strip'),
    link_with: static_library('precompiled', precompiled_functions, dependencies: [fmt, gtest_without_main, gmock]),
)

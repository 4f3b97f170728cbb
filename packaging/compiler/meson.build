# Compiler options and platform switches for all targets.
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
        # g++ 13 and later report references obtained through a temporary view, such as RoutesOfOneName, which owns nothing.
        '-Wno-dangling-reference',
    ),
    language: 'cpp',
)

# Every file tells the fuzzing engine where it has been.
if get_option('fuzzing')
    add_project_arguments('-fsanitize=fuzzer-no-link', language: 'cpp')
endif

for_browsers = host_machine.system() == 'emscripten'
for_windows = host_machine.system() == 'windows'

# A subproject's default options do not apply, so its libraries ask for a unity build themselves.
library_options = meson.is_subproject() ? ['unity=on', 'unity_size=1000'] : []
# A parent project builds these only if it uses the testing library.
part_of_testing_library = {'build_by_default': not meson.is_subproject(), 'override_options': library_options}

python = import('python').find_installation()
# These scripts turn data files into C++ sources.
embed = files('embed.py')
bundle = files('bundle.py')

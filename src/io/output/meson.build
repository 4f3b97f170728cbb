# Writing files.
output_library = static_library('ssbroute-output', files('output_file.cpp', 'script_file.cpp'), dependencies: [io_dep, system_dep])
output_dep = declare_dependency(link_with: output_library, dependencies: [io_dep, system_dep])

# The program. The manual's scripts, the playground and the site need it built, so the root file enters their folders later.
tools_include = include_directories('.')
subdir('api')
subdir('cli')
program_sources = files('cli/main_of_specification.cpp')
command_tests = []
if with_diagnosis
    subdir('diagnosis')
endif
if for_windows
    program_sources += import('windows').compile_resources('../packaging/windows.rc', depend_files: '../packaging/windows.manifest')
endif

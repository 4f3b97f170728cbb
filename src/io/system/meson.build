# Platform-specific code.
system_library = static_library(
    'ssbroute-system',
    for_windows ? ['windows.cpp', 'windows_file.cpp'] : ['posix.cpp', 'posix_file.cpp'],
    # Without this define, Boost.Process needs the Boost.Filesystem library.
    cpp_args: for_windows ? '-DBOOST_PROCESS_USE_STD_FS' : [],
    dependencies: ssbroute_dep,
)
system_dep = declare_dependency(
    link_with: system_library,
    # Boost.Asio, which handles the pipes to child processes, links against Winsock.
    dependencies: [ssbroute_dep, for_windows ? [cpp.find_library('ws2_32'), cpp.find_library('mswsock')] : []],
)

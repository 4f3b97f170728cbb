# Builds and installs the libraries in the folder `work`, with the settings that CMakeLists.txt wrote there.
cmake_minimum_required(VERSION 3.20)
include("${work}/settings.cmake")

function(meson)
    execute_process(COMMAND "${SSBROUTE_MESON}" ${ARGN} COMMAND_ERROR_IS_FATAL ANY)
endfunction()

function(get_compiler_flags result)
    separate_arguments(flags UNIX_COMMAND "${CMAKE_CXX_FLAGS_${configuration}}")
    foreach(option IN LISTS options)
        if(option MATCHES "^SHELL:(.*)")
            separate_arguments(option UNIX_COMMAND "${CMAKE_MATCH_1}")
        endif()
        list(APPEND flags ${option})
    endforeach()
    # The libraries are optimized in every configuration, and debug information doubles their build time.
    list(FILTER flags EXCLUDE REGEX "^-(O.*|g[0-3]?)$")
    separate_arguments(common UNIX_COMMAND "${CMAKE_CXX_FLAGS}")
    list(PREPEND flags ${common})
    foreach(definition ${definitions})
        list(APPEND flags "-D${definition}")
    endforeach()
    if(CMAKE_SYSROOT)
        list(APPEND flags "--sysroot=${CMAKE_SYSROOT}")
    endif()
    # The libraries need their own language standard, language features and warnings.
    list(FILTER flags EXCLUDE REGEX "^-(-?std=.*|fno-exceptions|fno-rtti|W[^,]*|-?pedantic.*)$")
    list(TRANSFORM flags REPLACE "[\\\\'\" #]" "\\\\\\0")
    list(JOIN flags " " flags)
    set(${result} "${flags}" PARENT_SCOPE)
endfunction()

# Meson reads the compiler and its flags only once, so other settings need a new build.
file(SHA1 "${work}/settings.cmake" settings_digest)
set(stamp "${work}/meson/configured-${settings_digest}")
if(NOT EXISTS "${stamp}" OR NOT EXISTS "${generated}/ssbroute_abi.hpp")
    file(REMOVE_RECURSE "${work}/meson" "${work}/prefix")
    get_compiler_flags(flags)
    set(ENV{CXX} "${compiler}")
    set(ENV{CXXFLAGS} "${flags}")
    string(JOIN "," search_path ${CMAKE_PREFIX_PATH})
    meson(setup "${work}/meson" "${source}" "--prefix=${work}/prefix" --libdir=lib -Dlibraries_only=true -Ddefault_library=static
          "-Dcmake_prefix_path=${search_path}" ${SSBROUTE_MESON_OPTIONS})
    file(TOUCH "${stamp}")
endif()

# Make passes its -j to commands, but Ninja does not.
set(jobs "")
if(" $ENV{MAKEFLAGS} -j$ENV{CMAKE_BUILD_PARALLEL_LEVEL}" MATCHES " (-j[0-9]+)")
    set(jobs "${CMAKE_MATCH_1}")
endif()
meson(compile -C "${work}/meson" ${jobs})
# DESTDIR is meant for the parent project's own installation.
unset(ENV{DESTDIR})
meson(install -C "${work}/meson" --no-rebuild --only-changed --quiet)

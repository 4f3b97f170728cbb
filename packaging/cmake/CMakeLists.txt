# For FetchContent, with SOURCE_SUBDIR packaging/cmake: defines ssbroute::ssbroute and ssbroute::testing.
# Meson builds both as static libraries, with the parent project's compiler and flags.
cmake_minimum_required(VERSION 3.20)
project(ssbroute CXX)

set(SSBROUTE_MESON_OPTIONS "" CACHE STRING "More options for `meson setup`, such as -Doptimization=0")
find_program(SSBROUTE_MESON meson REQUIRED)
if(NOT TARGET tl::expected)
    find_package(tl-expected REQUIRED)
endif()

get_filename_component(source "${CMAKE_CURRENT_SOURCE_DIR}/../.." ABSOLUTE)
set(work "${CMAKE_CURRENT_BINARY_DIR}/libraries$<CONFIG>")
set(prefix "${work}/prefix")
set(generated "${work}/meson/packaging/libraries")
configure_file(check_abi.cpp.in ssbroute_check_abi.cpp COPYONLY)

# The headers are installed during the build and keep their timestamps, so a build tool cannot rely on those.
# A digest on the command line recompiles the parent's objects in the first build after an upgrade.
file(GLOB_RECURSE headers "${source}/src/*.hpp" "${source}/conformance/testing/include/*.hpp")
set(digest "")
foreach(file IN LISTS headers ITEMS "${source}/meson.build")
    file(SHA1 "${file}" file_digest)
    string(SHA1 digest "${digest}${file_digest}")
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${file}")
endforeach()

# Ninja deletes byproducts on a clean or an interruption. ssbroute_abi.hpp is not listed, because only `meson setup` writes it.
add_custom_target(
    ssbroute-libraries
    COMMAND "${CMAKE_COMMAND}" "-Dwork=${work}" -P "${CMAKE_CURRENT_SOURCE_DIR}/build_libraries.cmake"
    BYPRODUCTS "${prefix}/lib/libssbroute.a" "${prefix}/lib/libssbroute-testing.a"
    COMMENT "Building the ssbroute libraries"
    USES_TERMINAL
    VERBATIM
)

function(ssbroute_add_library alias name)
    add_library(${name} INTERFACE)
    add_library(ssbroute::${alias} ALIAS ${name})
    add_dependencies(${name} ssbroute-libraries)
    target_compile_features(${name} INTERFACE cxx_std_20)
    target_compile_definitions(${name} INTERFACE "SSBROUTE_HEADERS_DIGEST=${digest}")
    target_include_directories(${name} SYSTEM INTERFACE "${prefix}/include" "${generated}")
    target_sources(${name} INTERFACE "${CMAKE_CURRENT_BINARY_DIR}/ssbroute_check_abi.cpp")
    target_link_libraries(${name} INTERFACE "${prefix}/lib/lib${name}.a" tl::expected)
endfunction()

ssbroute_add_library(ssbroute ssbroute)
ssbroute_add_library(testing ssbroute-testing)

# The settings go through a file, because a command cannot evaluate generator expressions such as $<COMPILE_LANGUAGE:CXX>.
get_directory_property(definitions COMPILE_DEFINITIONS)
get_directory_property(options COMPILE_OPTIONS)
string(JOIN " " compiler ${CMAKE_CXX_COMPILER_LAUNCHER} "'${CMAKE_CXX_COMPILER}'" ${CMAKE_CXX_COMPILER_ARG1})
set(configuration "$<UPPER_CASE:$<CONFIG>>")
string(TOUPPER "${CMAKE_BUILD_TYPE};${CMAKE_CONFIGURATION_TYPES}" configuration_flags)
list(TRANSFORM configuration_flags PREPEND CMAKE_CXX_FLAGS_)
set(settings "")
foreach(name source generated digest compiler definitions options configuration ${configuration_flags}
        CMAKE_CXX_FLAGS CMAKE_SYSROOT CMAKE_PREFIX_PATH SSBROUTE_MESON SSBROUTE_MESON_OPTIONS)
    string(APPEND settings "set(${name} [==[${${name}}]==])\n")
endforeach()
file(GENERATE OUTPUT "${work}/settings.cmake" CONTENT "${settings}" CONDITION "$<COMPILE_LANGUAGE:CXX>" TARGET ssbroute)

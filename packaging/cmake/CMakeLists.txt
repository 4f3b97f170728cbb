# For FetchContent, with SOURCE_SUBDIR packaging/cmake: defines ssbroute::ssbroute and ssbroute::testing.
# Meson builds both as static libraries, with this project's compiler and flags.
cmake_minimum_required(VERSION 3.20)
project(ssbroute CXX)

set(SSBROUTE_MESON_OPTIONS "" CACHE STRING "More options for `meson setup`, such as -Doptimization=0")
find_program(SSBROUTE_MESON meson REQUIRED)
if(NOT TARGET tl::expected)
    find_package(tl-expected REQUIRED)
endif()

set(meson_build "${CMAKE_CURRENT_BINARY_DIR}/meson")
set(prefix "${CMAKE_CURRENT_BINARY_DIR}/prefix")
string(JOIN " " compiler ${CMAKE_CXX_COMPILER_LAUNCHER} "'${CMAKE_CXX_COMPILER}'" ${CMAKE_CXX_COMPILER_ARG1})
string(JOIN "," search_path ${CMAKE_PREFIX_PATH})

include(ExternalProject)
ExternalProject_Add(
    ssbroute-libraries
    SOURCE_DIR "${CMAKE_CURRENT_SOURCE_DIR}/../.."
    BINARY_DIR "${meson_build}"
    CONFIGURE_COMMAND
        "${CMAKE_COMMAND}" -E rm -rf "${meson_build}/meson-private"
    COMMAND
        "${CMAKE_COMMAND}" -E env "CXX=${compiler}" "CXXFLAGS=${CMAKE_CXX_FLAGS}"
        "${SSBROUTE_MESON}" setup "${meson_build}" <SOURCE_DIR> "--prefix=${prefix}" --libdir=lib
        -Dlibraries_only=true -Ddefault_library=static "-Dcmake_prefix_path=${search_path}" ${SSBROUTE_MESON_OPTIONS}
    # This also compiles. DESTDIR is meant for the parent project's own installation.
    BUILD_COMMAND "${CMAKE_COMMAND}" -E env --unset=DESTDIR "${SSBROUTE_MESON}" install -C "${meson_build}" --only-changed --quiet
    BUILD_ALWAYS TRUE
    BUILD_BYPRODUCTS "${prefix}/lib/libssbroute.a" "${prefix}/lib/libssbroute-testing.a"
    INSTALL_COMMAND ""
    EXCLUDE_FROM_ALL TRUE
)

function(ssbroute_add_library alias name)
    add_library(${name} INTERFACE)
    add_library(ssbroute::${alias} ALIAS ${name})
    add_dependencies(${name} ssbroute-libraries)
    target_compile_features(${name} INTERFACE cxx_std_20)
    target_include_directories(${name} SYSTEM INTERFACE "${prefix}/include" "${prefix}/include/ssbroute")
    target_link_libraries(${name} INTERFACE "${prefix}/lib/lib${name}.a" tl::expected)
endfunction()

ssbroute_add_library(ssbroute ssbroute)
ssbroute_add_library(testing ssbroute-testing)

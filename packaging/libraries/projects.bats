#!/usr/bin/env bats
# Builds the example project in each documented way of getting the libraries. Nothing is optimized, to save time.
bats_require_minimum_version 1.5.0

setup() {
    root=$(realpath "$BATS_TEST_DIRNAME/../..")
    cd "$BATS_TEST_TMPDIR" || return
    cp -r "$root/docs/library/example" .
    unset PKG_CONFIG_PATH CMAKE_PREFIX_PATH
}

passes() {
    run -0 "$1" --gtest_filter='*examples_3_*'
    [[ $output == *'OK ] Conformance.'* ]]
}

# fetching_project LINE...: a project with these lines before the documented ones, and the program `main`.
fetching_project() {
    printf '%s\n' 'cmake_minimum_required(VERSION 3.24)' 'project(user CXX)' "$@"
    sed -n '/^include(FetchContent)/,/^FetchContent_MakeAvailable/p' "$root/docs/library.md"
    printf '%s\n' 'add_executable(main main.cpp)' 'target_link_libraries(main ssbroute::ssbroute)'
} >CMakeLists.txt

# Replaces the libraries with one function, so that a test can build them several times.
mock_libraries() {
    mkdir -p 'my source'/{src,packaging/libraries}
    cp -r "$root/packaging/cmake" 'my source/packaging'
    cp "$root/meson_options.txt" 'my source'
    sed -n '/^# For the check/,/^endif/p' "$root/packaging/libraries/meson.build" >'my source/packaging/libraries/meson.build'
    cat >'my source/meson.build' <<'MESON'
project('ssbroute', 'cpp', default_options: 'cpp_std=c++20')
cpp = meson.get_compiler('cpp')
static_library('ssbroute', 'library.cpp', install: true)
install_headers('src/mock.hpp', subdir: 'ssbroute')
subdir('packaging/libraries')
MESON
    printf '%s\n' '#define RELEASE "old"' 'char const* settings();' >'my source/src/mock.hpp'
    printf '%s\n' '#include "src/mock.hpp"' 'char const* settings() { return RELEASE EXTRA; }' >'my source/library.cpp'
    printf '%s\n' '#include <cstdio>' '#include <ssbroute/mock.hpp>' 'int main() { std::printf("%s %s", RELEASE, settings()); }' >main.cpp
}

@test "FetchContent builds only the libraries and survives a clean, although the project has another standard and stricter warnings" {
    cp "$root/docs/library/decide_one.cpp" main.cpp
    fetching_project 'add_compile_options(-Werror=padded)'
    printf '%s\n' 'target_compile_options(main PRIVATE -w)' 'add_compile_options(-w)' 'add_subdirectory(example)' >>CMakeLists.txt
    sed -i '/find_package(ssbroute/d' example/CMakeLists.txt
    cmake -G Ninja -B build -DFETCHCONTENT_SOURCE_DIR_SSBROUTE="$root" -DSSBROUTE_MESON_OPTIONS=-Doptimization=0 -DCMAKE_CXX_FLAGS=-std=c++17
    cmake --build build --target main
    cmake --build build --clean-first
    [ "$(build/main)" = 'send to TCP://host2.Adventure-Works.com:4022/' ]
    passes build/example/router-test
    [ -z "$(find build -name ssbroute -type f -o -name '*cli*.a')" ]
}

@test "FetchContent passes on the directory's definitions and options, and the configuration's flags" {
    mock_libraries
    fetching_project 'add_compile_definitions($<$<CONFIG:Debug>:_GLIBCXX_DEBUG> [[FIRST=", a definition"]])' \
        'add_compile_options("$<$<COMPILE_LANGUAGE:CXX>:-DSECOND=FIRST>" "SHELL:-D THIRD=SECOND")'
    cmake -G 'Ninja Multi-Config' -B 'my build' -DFETCHCONTENT_SOURCE_DIR_SSBROUTE="$PWD/my source" -DCMAKE_CXX_FLAGS_DEBUG=-DEXTRA=THIRD
    cmake --build 'my build' --config Debug
    [ "$('my build/Debug/main')" = 'old old, a definition' ]
}

@test "FetchContent rejects a target with other standard containers" {
    mock_libraries
    fetching_project 'add_compile_definitions(EXTRA=)'
    echo 'target_compile_definitions(main PRIVATE _GLIBCXX_DEBUG)' >>CMakeLists.txt
    cmake -G Ninja -B build -DFETCHCONTENT_SOURCE_DIR_SSBROUTE="$PWD/my source"
    run ! cmake --build build
    [[ $output == *'different standard library ABIs'* ]]
}

@test "FetchContent recompiles the project in the first build after an upgrade, and not again" {
    mock_libraries
    fetching_project 'add_compile_definitions(EXTRA=)'
    cmake -G Ninja -B build -DFETCHCONTENT_SOURCE_DIR_SSBROUTE="$PWD/my source"
    cmake --build build
    sed -i s/old/new/ 'my source/src/mock.hpp'
    cmake --build build
    [ "$(build/main)" = 'new new' ]
    run -0 cmake --build build
    [[ $output != *'CXX object'* && $output != *Linking* ]]
}

@test "FetchContent repairs a build folder that has lost its generated header" {
    mock_libraries
    fetching_project 'add_compile_definitions(EXTRA=)'
    cmake -G Ninja -B build -DFETCHCONTENT_SOURCE_DIR_SSBROUTE="$PWD/my source"
    cmake --build build
    rm "$(find build -name ssbroute_abi.hpp)"
    cmake --build build --clean-first
    [ "$(build/main)" = 'old old' ]
}

@test "-Dtests=auto configures all tests, or none if a test library is missing" {
    meson setup all "$root" -Dtests=auto
    run -0 meson introspect all --tests
    [[ $output == *'"ssbroute:golden"'* && $output == *'"decision-properties"'* ]]
    mkdir -p other/lib/cmake/rapidcheck
    echo 'set(rapidcheck_FOUND FALSE)' >other/lib/cmake/rapidcheck/rapidcheckConfig.cmake
    run -0 meson setup none "$root" -Dtests=auto -Dcmake_prefix_path="$PWD/other"
    [[ $output == *'Building without the tests'* ]]
    [ "$(meson introspect none --tests)" = '[]' ]
}

@test "the libraries install without the program, shared or static, and link although the project has another fmt" {
    meson setup libraries "$root" -Dlibraries_only=true -Doptimization=0 --prefix "$PWD/prefix" --libdir lib
    meson install -C libraries
    [ ! -e prefix/bin ]
    [ -f prefix/lib/libssbroute.so ]
    run -0 nm --demangle --undefined-only prefix/lib/libssbroute.a prefix/lib/libssbroute-testing.a
    [[ $output == *' U '* && $output != *' U fmt::'* ]]
    # An empty archive has none of fmt's symbols, like a library of another version.
    mkdir -p other/lib
    ar rc other/lib/libfmt.a
    cmake -G Ninja -S example -B build -DCMAKE_PREFIX_PATH="$PWD/other;$PWD/prefix"
    cmake --build build
    passes build/router-test

    meson configure libraries -Ddefault_library=static --prefix "$PWD/static"
    meson install -C libraries
    [ ! -e static/lib/libssbroute.so ]
    cp "$root/docs/library/decide_one.cpp" main.cpp
    printf '%s\n' 'cmake_minimum_required(VERSION 3.24)' 'project(user CXX)' 'find_package(ssbroute REQUIRED)' \
        'add_executable(main main.cpp)' 'target_link_libraries(main ssbroute::ssbroute)' >CMakeLists.txt
    cmake -G Ninja -B build-static -DCMAKE_PREFIX_PATH="$PWD/static"
    cmake --build build-static
    [ "$(build-static/main)" = 'send to TCP://host2.Adventure-Works.com:4022/' ]
}

@test "a Meson subproject keeps its unity build" {
    mkdir example/subprojects
    ln -s "$root" example/subprojects/ssbroute
    printf '[wrap-file]\n[provide]\ndependency_names = ssbroute, ssbroute-testing\n' >example/subprojects/ssbroute.wrap
    meson setup build example -Ddebug=false
    meson compile -C build
    passes build/router-test
    [ -n "$(find build/subprojects -name '*-unity0.cpp.o')" ]
    [ -z "$(find build/subprojects -name '*.o' ! -name '*-unity0.cpp.o')" ]
}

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

@test "FetchContent builds only the libraries" {
    cp "$root/docs/library/decide_one.cpp" .
    {
        echo 'cmake_minimum_required(VERSION 3.24)'
        echo 'project(user CXX)'
        sed -n '/^include(FetchContent)/,/^FetchContent_MakeAvailable/p' "$root/docs/library.md"
        echo 'add_executable(main decide_one.cpp)'
        echo 'target_link_libraries(main ssbroute::ssbroute)'
        echo 'add_subdirectory(example)'
    } >CMakeLists.txt
    sed -i '/find_package(ssbroute/d' example/CMakeLists.txt
    cmake -G Ninja -B build -DFETCHCONTENT_SOURCE_DIR_SSBROUTE="$root" -DSSBROUTE_MESON_OPTIONS=-Doptimization=0
    cmake --build build
    [ "$(build/main)" = 'send to TCP://host2.Adventure-Works.com:4022/' ]
    passes build/example/router-test
    [ -z "$(find build -name ssbroute -type f -o -name '*cli*.a')" ]
}

@test "the libraries install without the program, and link although the project has another fmt" {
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

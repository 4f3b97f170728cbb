#!/usr/bin/env bats
# Builds the documented programs against an installation of the build folder $BUILD.
bats_require_minimum_version 1.5.0

setup_file() {
    meson install -C "$BUILD" --no-rebuild --quiet --destdir "$BATS_FILE_TMPDIR/root"
    libraries=$(dirname "$(find "$BATS_FILE_TMPDIR/root" -name pkgconfig)")
    export libraries PKG_CONFIG_PATH=$libraries/pkgconfig:${PKG_CONFIG_PATH:-} LD_LIBRARY_PATH=$libraries${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}
}

setup() { cd "$BATS_TEST_TMPDIR" || return; }

# compile PACKAGES ARGUMENTS...
compile() {
    # shellcheck disable=SC2046  # the flags are words
    $CXX -std=c++20 "${@:2}" $(pkg-config --cflags --libs "$1")
}

@test "the library works in a project whose headers have the same paths as ours" {
    local header
    mkdir model oracle routing
    for header in $(cd "$(pkg-config --variable=includedir ssbroute)/ssbroute" && ls {model,oracle,routing}/*); do
        echo '#error this is the header of the user' | tee "$header" >"${header#*/}"
    done
    [ -f model/route.hpp ]
    compile ssbroute -I. "$BATS_TEST_DIRNAME/../../docs/library/decide_one.cpp"
    [ "$(./a.out)" = 'send to TCP://host2.Adventure-Works.com:4022/' ]
}

@test "the installed headers are those that the umbrella header includes, and the testing headers" {
    local folder
    folder=$(realpath "$(pkg-config --variable=includedir ssbroute)/ssbroute")
    echo '#include <ssbroute/ssbroute.hpp>' >main.cpp
    compile ssbroute -H -fsyntax-only -w main.cpp 2>&1 | sed -n 's/^\.\+ //p' | xargs -d '\n' realpath | grep -F "$folder/" | sort -u >included
    find "$folder" -type f ! -path "$folder/testing/*" | sort | diff - included
}

@test "our folders are not on the user's include path" {
    echo '#include "model/route.hpp"' >main.cpp
    run ! compile ssbroute -c main.cpp
    [[ $output == *model/route.hpp* ]]
}

@test "the C++ adapter builds with pkg-config" {
    compile 'ssbroute-testing nlohmann_json' "$BATS_TEST_DIRNAME/../../conformance/implementations/cpp/adapter.cpp"
    "$BUILD/ssbroute" conform --no-derived --impl ./a.out
}

@test "the example project builds with CMake and passes" {
    cp -r "$BATS_TEST_DIRNAME/../../docs/library/example" .
    cmake -G Ninja -S example -B build -Dssbroute_DIR="$libraries/cmake/ssbroute"
    cmake --build build
    RC_PARAMS="seed=1 ${RC_PARAMS:-} max_success=2000" run -0 ctest --test-dir build --verbose
    tail -n 20 <<<"$output"
    [[ $output == *'100% tests passed'*' out of 2'* && $output == *'OK ] Conformance.'* && $output != *SKIPPED* ]]
    [[ $output == *'OK ] Random.AgreesWithTheOracle'* && $output == *'OK ] Conformance.Decision/deduplication_'* ]]

    grep -A1 -xF 'include(GoogleTest)' "$BATS_TEST_DIRNAME/../../docs/library.md" >>example/CMakeLists.txt
    cmake --build build
    ctest --test-dir build --no-tests=error -R 'examples_2_.*outgoing_order_parts$'
}

@test "every profile is installed" {
    local folder profile
    folder=$(find "$BATS_FILE_TMPDIR/root" -path '*/share/ssbroute/profiles')
    for profile in "$BATS_TEST_DIRNAME"/../../spec/profiles/*.json; do
        cmp "$profile" "$folder/${profile##*/}"
    done
}

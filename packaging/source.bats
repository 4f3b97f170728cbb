#!/usr/bin/env bats
# Tests installing from the source archive and from a git URL, and using the library from other projects.

load packages

# Uses the same flags as ./dev, to reuse its ccache entries.
meson() {
    [ "$1" != setup ] || set -- "$@" -Dwerror="${SSBROUTE_WERROR:-false}"
    CXX='ccache g++' CXXFLAGS=-fmacro-prefix-map=$PWD/build/= CCACHE_BASEDIR=$PWD command meson "$@"
}

sudo() { "$@"; }

# Installs once, and then moves the installation to check that it is relocatable.
setup_file() {
    cd "$BATS_FILE_TMPDIR" || return
    tar -xzf "${BATS_TEST_DIRNAME%/*}"/dist/ssbroute-"$VERSION".tar.gz
    cd ssbroute-"$VERSION" || return
    export DESTDIR=$BATS_FILE_TMPDIR/elsewhere
    as_documented 'meson setup build && sudo meson install -C build'
    unset DESTDIR
    mv ../elsewhere/usr/local ../moved
    export MOVED=$BATS_FILE_TMPDIR/moved
    PKG_CONFIG_PATH=$(dirname "$MOVED"/lib/*/pkgconfig/ssbroute.pc)
    LD_LIBRARY_PATH=${PKG_CONFIG_PATH%/pkgconfig}
    export PKG_CONFIG_PATH LD_LIBRARY_PATH
}

@test "the installed program is relocatable" {
    is_ssbroute "$MOVED/bin/ssbroute"
    conforms "$MOVED/bin/ssbroute"
    has_manual "$MOVED/share/man/man1/ssbroute.1"
    [ -s "$MOVED/share/bash-completion/completions/ssbroute" ]
    [ -z "$(find "$MOVED" -name '*test*' ! -path '*testing*')" ]
}

@test "a program installed from a git URL works after the clone is deleted" {
    unset LD_LIBRARY_PATH PKG_CONFIG_PATH
    export URL=file://$CHECKOUT PREFIX=$PWD/prefix
    as_documented 'git clone "$URL" ssbroute && cd ssbroute'
    as_documented './dev build'
    as_documented 'meson configure build --prefix "$PREFIX" && meson install -C build'
    as_documented 'export PATH="$PREFIX/bin:$PATH"'
    cd "$BATS_TEST_TMPDIR"
    rm -rf ssbroute
    [ "$(command -v ssbroute)" = "$PREFIX/bin/ssbroute" ]
    prints examples/ ssbroute decide --case examples/2-network-route-to-a-specific-service/outgoing-order-parts
    [[ $output == *'send to TCP://host2.Adventure-Works.com:4022/'* ]]
    conforms ssbroute
    as_documented 'LIBDIR=$PREFIX/lib/$(gcc -print-multiarch)'
    as_documented 'export PKG_CONFIG_PATH="$LIBDIR/pkgconfig" CMAKE_PREFIX_PATH="$PREFIX" LD_LIBRARY_PATH="$LIBDIR"'
    as_documented 'c++ -std=c++20 decide_one.cpp $(pkg-config --cflags --libs ssbroute)'
    decides ./a.out
}

@test "plain Meson builds and tests the specification alone" {
    cd "$BATS_FILE_TMPDIR/ssbroute-$VERSION"
    as_documented 'meson setup build-quick -Dtests=enabled -Ddiagnosis=disabled -Doptimization=0'
    as_documented 'meson test -C build-quick --suite specification ssbroute:'
    # Meson also succeeds if it runs no test.
    .ci/count_tests.py build-quick/meson-logs/testlog
}

@test "the library can be used with pkg-config" {
    as_documented 'c++ -std=c++20 decide_one.cpp $(pkg-config --cflags --libs ssbroute)'
    decides ./a.out
}

@test "the library can be used with CMake" {
    documented 'find_package(ssbroute 0.12 REQUIRED)'
    documented 'target_link_libraries(main ssbroute::ssbroute)'
    cat >CMakeLists.txt <<'CMAKE'
cmake_minimum_required(VERSION 3.20)
project(user CXX)
add_executable(main decide_one.cpp)
find_package(ssbroute 0.12 REQUIRED)
find_package(ssbroute 0.11 REQUIRED)
target_link_libraries(main ssbroute::ssbroute)
CMAKE
    cmake -S . -B build -DCMAKE_PREFIX_PATH="$MOVED"
    cmake --build build
    decides build/main
}

@test "the library can be used as a Meson subproject" {
    mkdir subprojects
    # The documented wrap file, with the address of this repository.
    sed -n '/^\[wrap-git\]/,/^```/p' "$CHECKOUT/docs/library.md" | sed -e "s|^url = .*|url = file://$CHECKOUT|" -e '/^```/d' >subprojects/ssbroute.wrap
    cat >meson.build <<'MESON'
project('user', 'cpp', default_options: 'cpp_std=c++20')
executable('main', 'decide_one.cpp', dependencies: dependency('ssbroute'))
MESON
    unset PKG_CONFIG_PATH
    meson setup build -Ddebug=false
    ninja -C build
    decides build/main
    # The testing library is built only on demand.
    [ "$(find build -name '*.a' -printf %f)" = libssbroute.a ]
}

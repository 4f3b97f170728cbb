#!/usr/bin/env bats
# Tests the Debian packages. Each test installs them on this machine and then purges them.

load packages

sudo() { as_root "$@"; }

teardown() { as_root dpkg --purge libssbroute-dev libssbroute-c1 libssbroute2 ssbroute; }

@test "lintian finds no errors" { lintian --fail-on error "$CHECKOUT"/dist/*.deb; }

@test "the program package installs a working program, its man page and its completion" {
    as_documented 'sudo apt install ./ssbroute_VERSION_amd64.deb' <<<y
    is_ssbroute /usr/bin/ssbroute
    conforms /usr/bin/ssbroute
    dpkg --listfiles ssbroute | grep -q man1/ssbroute.1.gz
    dpkg --listfiles ssbroute | grep -q bash-completion/completions/ssbroute
    dpkg --listfiles ssbroute | grep -q THIRD-PARTY-LICENSES
}

@test "the library packages build the documented examples" {
    as_documented 'sudo apt install ./libssbroute*_VERSION_amd64.deb' <<<y
    as_documented 'c++ -std=c++20 decide_one.cpp $(pkg-config --cflags --libs ssbroute)'
    decides ./a.out
    local flags
    read -ra flags < <(pkg-config --cflags --libs ssbroute-testing)
    c++ -std=c++20 "$CHECKOUT/conformance/implementations/cpp/adapter.cpp" "${flags[@]}" -o adapter
    "$CHECKOUT/build/ssbroute" conform --no-derived --impl ./adapter
    sed -n '/^#include <ssbroute.h>/,/^}/p' "$CHECKOUT/bindings/c/README.md" >example.c
    as_documented 'cc example.c $(pkg-config --cflags --libs ssbroute-c) -o example'
    prints '{"permitted":[{"outcome":"delay"}]' ./example
}

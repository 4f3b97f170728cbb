#!/usr/bin/env bats
# Tests the upgrade from the Debian packages of 0.3.0, which it builds from the git history. Each test installs both versions on this
# machine and then purges them.

load packages

old_version=0.3.0 old_commit=f042268

sudo() { as_root "$@"; }

setup_file() {
    git clone --quiet --no-checkout "$CHECKOUT" "$BATS_FILE_TMPDIR/old"
    cd "$BATS_FILE_TMPDIR/old" || return
    git checkout --quiet "$old_commit"
    ./dev package debian
}

teardown() { purge_debian_packages libssbroute0; }

# Links c-version, old-c and old-c++ against the old packages, and then installs the new ones over them.
upgrade() {
    sudo apt-get install --yes "$BATS_FILE_TMPDIR"/old/dist/*.deb
    cat >version.c <<'C'
#include <ssbroute.h>
#include <stdio.h>
int main(void) { puts(ssbroute_version()); }
C
    local flags
    read -ra flags < <(pkg-config --cflags --libs ssbroute-c)
    cc version.c "${flags[@]}" -o c-version
    prints "$old_version" ./c-version
    extract_c_example "$BATS_FILE_TMPDIR/old"
    cc example.c "${flags[@]}" -o old-c
    read -ra flags < <(pkg-config --cflags --libs ssbroute)
    c++ -std=c++20 "$BATS_FILE_TMPDIR/old/docs/library/decide_one.cpp" "${flags[@]}" -o old-c++

    as_documented 'sudo apt install ./ssbroute_VERSION_amd64.deb' <<<y
    as_documented 'sudo apt install ./libssbroute*_VERSION_amd64.deb' <<<y
}

@test "programs linked against the old libraries run after the upgrade" {
    upgrade
    is_ssbroute /usr/bin/ssbroute
    decides ./old-c++
    decides_in_c ./old-c
    prints "$VERSION" ./c-version
    # The C++ types have a different layout, so the old program must still load the old library.
    [[ $(realpath "$(ldd old-c++ | awk '/libssbroute/ { print $3 }')") == *.so."$old_version" ]]
}

@test "the old C library is used again if the new packages are removed" {
    upgrade
    purge_debian_packages
    prints "$old_version" ./c-version
}

@test "C programs and rebuilt C++ programs do not need the old package" {
    upgrade
    as_documented 'c++ -std=c++20 decide_one.cpp $(pkg-config --cflags --libs ssbroute)'
    sudo dpkg --purge libssbroute0
    decides ./a.out
    decides_in_c ./old-c
}

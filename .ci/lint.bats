#!/usr/bin/env bats
# Planted faults show that the C++ analysis can fail. Each test has its own small repository with a unity build.

commit() { git add -A && git -c user.name=test -c user.email=test@example.com commit -qm change; }

null_dereference() { echo "int $1() { int* pointer = nullptr; return *pointer; }"; }

tidy() { "$BATS_TEST_DIRNAME/new_files.py" baseline '*.cpp' '*.hpp' | xargs "$BATS_TEST_DIRNAME/tidy.py" build; }

setup() {
    export XDG_CACHE_HOME=$BATS_TEST_TMPDIR/cache
    git init -q "$BATS_TEST_TMPDIR/project"
    cd "$BATS_TEST_TMPDIR/project" || return
    cp "$BATS_TEST_DIRNAME/../.clang-tidy" .
    null_dereference old >old.cpp
    echo 'typedef int Old;' >old.hpp
    commit
    git tag baseline
    git mv old.cpp moved.cpp
    commit
    echo '#include "old.hpp"' >new.cpp
    echo "project('p', 'cpp')"$'\n'"static_library('p', 'moved.cpp', 'new.cpp')" >meson.build
    CXX=clang++ meson setup build -Dunity=on -Dcpp_std=c++20
}

@test "old files are exempt, even if moved and then rewritten" {
    null_dereference rewritten >moved.cpp
    tidy
}

@test "a null dereference in a new file is reported despite the cache" {
    tidy
    null_dereference planted >>new.cpp
    for _ in first second; do
        run tidy
        [ "$status" -ne 0 ]
        [[ $output == *new.cpp:2:*core.NullDereference* ]]
    done
}

@test "a new header is checked whether or not a new file includes it" {
    echo 'typedef int New;' | tee included.hpp >alone.hpp
    echo '#include "included.hpp"' >>new.cpp
    run tidy
    [[ $output == *included.hpp:1:*modernize-use-using* ]]
    [[ $output == *alone.hpp:1:*modernize-use-using* ]]
}

@test "faults are reported in templates and in code that a library's macro declares" {
    cat >>new.cpp <<'CPP'
#include <gtest/gtest.h>
template <typename T> T twice(T one) { T other = std::move(one); return one + other; }
TEST(Planted, Fault) { if (twice(std::string("a")).size() == 0) FAIL(); }
CPP
    run tidy
    [[ $output == *new.cpp:3:*bugprone-use-after-move* ]]
    [[ $output == *new.cpp:4:*readability-container-size-empty* ]]
}

@test "another clone uses the same cache entry" {
    echo 'auto name() { return __FILE__; }' >>new.cpp
    tidy
    commit
    git clone -q . ../clone
    cd ../clone
    CXX=clang++ meson setup build -Dunity=on -Dcpp_std=c++20
    tidy
    [ "$(find "$XDG_CACHE_HOME/ssbroute" -type f | wc -l)" -eq 1 ]
}

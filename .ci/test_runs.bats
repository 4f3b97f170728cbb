#!/usr/bin/env bats
# Tests select_tests.py and count_tests.py on a small Meson project.
bats_require_minimum_version 1.5.0

setup() {
    mkdir "$BATS_TEST_TMPDIR/my project"
    cd "$BATS_TEST_TMPDIR/my project" || return
    echo "project('sample')" >meson.build
    unset SSBROUTE_FAIL_ON_SKIP
}

# add_test FOLDER/NAME PROTOCOL SCRIPT [SUITE]
add_test() {
    mkdir -p "${1%/*}"
    echo "$3" >"$1.sh"
    echo "test('${1##*/}', find_program('sh'), args: files('$1.sh'), protocol: '$2', suite: '${4:-quick}')" >>meson.build
}

count() {
    meson test -C build >/dev/null || true
    "$BATS_TEST_DIRNAME/count_tests.py" build/meson-logs/testlog
}

selected() { "$BATS_TEST_DIRNAME/select_tests.py" build "$@"; }

@test "a failure is shown and counted once, however many tests follow it" {
    add_test a/early exitcode 'printf "[ RUN      ] A.Bad\nthe reason\n[  FAILED  ] A.Bad (0 ms)\n"
        printf "[ RUN      ] A.Good\n[       OK ] A.Good (%s ms)\n" $(seq 200); echo "[  FAILED  ] A.Bad"; exit 1'
    add_test a/tap tap 'printf "1..2\nnot ok 1 bad\n# the details\nok 2 good\n"; exit 1'
    add_test a/crash exitcode 'echo last words >&2; exit 3'
    meson setup build
    run -1 count
    [[ $output == *'the reason'* && $output == *'the details'* && $output == *'last words'* && $output != *A.Good* ]]
    [ "${lines[-1]}" = '1 passed, 3 failed, 0 skipped' ]
}

@test "only an unexpected skip fails, and only on request" {
    add_test a/expected tap 'printf "1..2\nok 1\nok 2 # SKIP no raw deflate in this Node.js\n"'
    add_test a/deselected tap 'echo 1..0'
    add_test a/one tap 'printf "1..1\nok 1 draws # skip no Graphviz\n"'
    add_test a/all tap 'echo "1..0 # SKIP no clingo"'
    meson setup build
    count
    SSBROUTE_FAIL_ON_SKIP=true run -1 count
    [[ $output == *'no Graphviz'* && $output == *'no clingo'* && $output == *' 2 failed'* ]]
}

@test "a change selects the nearest tests, and names the command for the others" {
    add_test a/outer gtest 'TEST(Outer, Works)'
    add_test a/b/tests/inner gtest 'TEST(Inner, Works)'
    add_test a/b/sweep tap '' long
    meson setup build
    run -0 selected --changed a/b/c/code.cpp
    [ "$output" = $'For the changes in a/b/c, also run ./dev test --long\ninner' ]
    run -0 selected --changed untested/code.cpp
    [[ $output == *'untested, also run ./dev test --all' ]]
    [ "$(selected --filter Outer.Works)" = outer ]
    [ "$(selected --filter Generated)" = $'inner\nouter' ]
}

#!/usr/bin/env bats
# Tests pin_edition.py in a small project, with a mock of the program.
bats_require_minimum_version 1.5.0

setup() {
    cd "$BATS_TEST_TMPDIR" || return
    mkdir -p golden/editions conformance/{derived,runner}
    cp "$BATS_TEST_DIRNAME/pin_edition.py" golden/editions
    touch golden/editions/superseded.txt
    echo '{"cases": []}' >conformance/runner/error_cases.json
    echo 'current_edition = 1;' >conformance/derived/edition.hpp
    printf '#!/bin/sh\n[ "$1" != cases ] || cat cases.jsonl\n' >program
    chmod +x program
    add_case group/old
    add_case derived/group/old/incoming
    add_case derived/group/old/incoming+incoming
    pin write >golden/editions/edition-1.txt
}

pin() { golden/editions/pin_edition.py "$1" ./program "${@:2}"; }

add_case() {
    printf '{"id": "%s", "scenario": "msdb", "contested": [{"outcome": "drop", "readings": {"why": "so"}}]}\n' "$1" >>cases.jsonl
}

@test "a complete pin file detects a lost id and a changed scenario" {
    pin write >complete.txt
    pin check complete.txt
    cp cases.jsonl all.jsonl
    for edit in 3d 3s/msdb/model/; do
        sed "$edit" all.jsonl >cases.jsonl
        run -1 pin check complete.txt
        [[ $output == 'released: group/old 2 '* ]]
    done
}

@test "an empty pin file fails" {
    touch empty.txt
    run -1 pin check empty.txt
}

@test "only the first new case starts an edition" {
    pin start
    grep -q '= 1;' conformance/derived/edition.hpp
    for id in group/new group/newer; do
        add_case "$id"
        pin start
        grep -q '= 2;' conformance/derived/edition.hpp
    done
    [ ! -e golden/editions/edition-2.txt ]
}

@test "a release records only the new cases, and its file also checks the earlier ones" {
    add_case group/new
    pin release
    pin release
    [ ! -e golden/editions/edition-3.txt ]
    [[ $(grep -v '^#' golden/editions/edition-2.txt) == 'group/new 0 '???????? ]]
    [ "$(cat golden/editions/contested.txt)" = 'group/new drop:why' ]
    sed -i 3d cases.jsonl
    run -1 pin check golden/editions/edition-2.txt
}

@test "a changed family blocks a release until its line is superseded" {
    sed -i 3d cases.jsonl
    run -1 pin release
    [ ! -e golden/editions/edition-2.txt ]
    sed -n 's/^released: //p' <<<"$output" >golden/editions/superseded.txt
    pin release
    sed -i 2s/msdb/model/ cases.jsonl
    run -1 pin check
}

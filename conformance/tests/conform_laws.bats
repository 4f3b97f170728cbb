#!/usr/bin/env bats
# ssbroute conform --laws, and faults that small instances do not show.

load conform

@test "the sample implementation obeys the laws, whichever readings it follows" {
    run conform --timeout 60 --laws --impl "$router --answer permitted --reading identical-routes=one-representative \
        --reading identifier-only-route=last-resort --reading only-route=taken --reading identified-database-without-service=deliver"
    [ "$status" -eq 0 ]
    shows '^5 laws passed, 0 failed$'
}

@test "a fault of long tables breaks PAIR, and a scenario with few routes more than are seen shows it" {
    run conform --timeout 60 --laws --impl "$router --answer permitted --deviate twelve-routes-seen"
    [ "$status" -eq 1 ]
    shows '^PAIR: '
    [ "$(grep -A1 '^PAIR: ' <<<"$output" | grep -o '"address"' | wc -l)" -lt 20 ]
}

@test "a fault of many databases breaks BYSTANDER" {
    run conform --timeout 60 --laws --impl "$router --answer permitted --deviate six-databases-seen"
    [ "$status" -eq 1 ]
    shows '^BYSTANDER: '
}

@test "a fault of mirrored routes with identifiers breaks IDENTIFIER" {
    run conform --timeout 60 --laws --impl "$router --answer permitted --deviate choose-1-without-identifier"
    [ "$status" -eq 1 ]
    shows '^IDENTIFIER: '
}

@test "the golden cases find faults of long tables, many databases and mirrored routes with identifiers" {
    local fault
    for fault in twelve-routes-seen six-databases-seen choose-1-without-identifier; do
        run conform --timeout 60 --impl "$router --deviate $fault" --cases "$golden/rules/many-routes.json"
        [ "$status" -eq 1 ]
        shows '^violates rules/many-routes/'
    done
}

@test "an option that has no effect on the laws is refused" {
    local option
    for option in --timelines --list --exhaustive --report=junit=laws.xml; do
        run conform --laws --impl "$SSBROUTE serve" "$option"
        [ "$status" -eq 2 ]
        shows "${option%%=*}: cannot be used with --laws"
    done
}

@test "laws need whole sets" {
    run conform --timeout 60 --laws --impl "$drops"
    [ "$status" -eq 2 ]
    shows '--laws needs answers that list all permitted outcomes, but got \{"outcome"'
}

@test "a constant answer fails the control cases" {
    run -1 conform --laws --impl "$(always '{"permitted": [{"outcome": "delay"}]}')"
    shows '^control case: expected deliver to Parts'
    shows '^failed 4 of the control cases'
}

@test "an unsupported scenario skips one check, which fails only with --strict" {
    local partial
    partial=$(alternating 8 "'$SSBROUTE' serve --no-contested" "$(always '{"unsupported": "this"}')")
    run -0 conform --laws --impl "$partial"
    shows ' laws passed, 0 failed; [0-9]+ of 125 checks skipped as unsupported$'
    run -1 conform --laws --strict --impl "$partial"
}

@test "a law that could not be tested has not passed" {
    run -1 conform --laws --impl "$(always '{"unsupported": "all"}')"
    shows '^PAIR: not tested'
    shows '^0 laws passed'
}

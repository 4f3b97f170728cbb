#!/usr/bin/env bats
# ssbroute conform --laws, and faults that occur only in large instances.

load conform

@test "the sample implementation obeys the laws, whichever readings it follows" {
    run conform --timeout 60 --laws --optional --impl "$router --answer permitted --reading identical-routes=one-representative \
        --reading identifier-only-route=last-resort --reading only-route=taken --reading identified-database-without-service=deliver \
        --reading expiry-instant=live --reading self-address=address-or-mirror"
    [ "$status" -eq 0 ]
    shows '^14 laws passed, 0 failed$'
}

@test "an answer against the default profile fails although it obeys the laws" {
    local answer
    for answer in absent-service-outgoing=drop absent-service-incoming=delay no-match-incoming=drop forwarding-inactive=delay \
        dynamic-routing-order=when-nothing-matches expired-route-existing-conversation=kept; do
        run -1 conform --laws --impl "${SSBROUTE@Q} serve --reading $answer"
        shows '^14 laws passed, 0 failed'
        shows "^failed: the implementation follows $answer, but .*--profile"
    done
}

@test "each fault breaks its law, and the counterexample is small" {
    run -1 conform --timeout 60 --laws --impl "$router --answer permitted --deviate twelve-routes-seen \
        --deviate six-databases-seen --deviate choose-1-without-identifier --deviate expiry-ignored --deviate names-without-case"
    local law
    for law in PAIR BYSTANDER IDENTIFIER LIFETIME UNRELATED; do shows "^$law: "; done
    shows '^  predicted from 1 related scenario: '
    [ "$(grep -A1 '^PAIR: ' <<<"$output" | grep -o '"address"' | wc -l)" -lt 20 ]
    [ "$(grep -A1 '^LIFETIME: ' <<<"$output" | grep -o '"address"' | wc -l)" -eq 1 ]
}

@test "bugs with real values break RENAMING, and a limit on a list breaks the law that shortens it" {
    run -1 conform --timeout 60 --laws --impl "python3 ${root@Q}/conformance/implementations/python/variants/value_deviations.py \
        --answer permitted --deviate local-suffix --deviate system-databases-skipped --deviate first-16-addresses"
    local law
    for law in RENAMING ARRIVAL; do shows "^$law: "; done
}

@test "the golden cases find faults of long tables, many databases and mirrored routes with identifiers" {
    local fault
    for fault in twelve-routes-seen six-databases-seen choose-1-without-identifier; do
        run conform --timeout 60 --impl "$router --deviate $fault" --cases "$golden/rules/many-routes.json"
        [ "$status" -eq 1 ]
        shows '^violates rules/many-routes/'
    done
}

@test "an option that has no effect on the laws is rejected" {
    local option
    for option in --timelines --list --exhaustive --report=junit=laws.xml; do
        run conform --laws --impl "${SSBROUTE@Q} serve" "$option"
        [ "$status" -eq 2 ]
        shows "${option%%=*}: cannot be used with --laws"
    done
}

@test "laws require answers that list all permitted outcomes" {
    run conform --timeout 60 --laws --impl "$drops"
    [ "$status" -eq 2 ]
    shows '--laws needs answers that list all permitted outcomes, but got \{"outcome"'
}

@test "a crash or an error after the handshake is a verdict, with its scenario" {
    run -1 conform --laws --impl "sed -u 30q | ${SSBROUTE@Q} serve"
    shows '^crash PAIR$'
    shows '^    \{.*"to_service_name"'
    shows '^0 laws passed, 14 failed$'
    run -1 conform --laws --impl "$(always '{"error": "out of memory"}')"
    shows '^error control case$'
    run -2 conform --laws --impl false
}

@test "a constant answer fails the control cases" {
    run -1 conform --laws --impl "$(always '{"permitted": [{"outcome": "delay"}]}')"
    shows '^control case: expected deliver to Parts'
    shows '^failed 4 of the control cases'
}

@test "an unsupported scenario skips one check, which fails unless the run has --no-strict" {
    local partial
    partial=$(alternating 8 "'$SSBROUTE' serve --no-contested" "$(always '{"unsupported": "this"}')")
    run -0 conform --laws --no-strict --impl "$partial"
    shows ' laws passed, 0 failed; [0-9]+ of [0-9]+ checks skipped as unsupported$'
    run -1 conform --laws --impl "$partial"
}

@test "a law that could not be tested has not passed" {
    run -1 conform --laws --impl "$(always '{"unsupported": "all"}')"
    shows '^PAIR: not tested'
    shows '^0 laws passed'
}

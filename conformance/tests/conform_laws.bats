#!/usr/bin/env bats
# ssbroute conform --laws, and faults that small instances do not show.

load conform

@test "the sample implementation obeys the laws, whichever readings it follows" {
    run conform --timeout 60 --laws --impl "$router --answer permitted --reading identical-routes=one-representative \
        --reading identifier-only-route=last-resort --reading identified-database-without-service=deliver"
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
    for option in --timelines --list --strict --report=junit=laws.xml; do
        run conform --laws --impl "$SSBROUTE serve" "$option"
        [ "$status" -eq 2 ]
        shows "${option%%=*}: expected without --laws"
    done
}

@test "laws need whole sets" {
    run conform --timeout 60 --laws --impl "$drops"
    [ "$status" -eq 2 ]
    shows 'expected an answer with all permitted outcomes, got \{"outcome"'
}

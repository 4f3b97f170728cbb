#!/usr/bin/env bats
# ssbroute conform --exhaustive.

load conform

slice() { conform --exhaustive --every 5000 --timeout 60 "$@"; }

@test "exhaustive: a correct router passes, with the same output for any number of jobs" {
    run -0 slice --impl "$router --answer permitted"
    shows ': 200 cases, 200 conforms$'
    [ "$(slice --impl "$router --answer permitted" --jobs 3)" = "$output" ]
}

@test "exhaustive: a failure prints a scenario that decide accepts" {
    run -1 slice --optional --impl "$router --deviate choose-1-left-out" --max-failures 1
    shows '^violates pairs/[0-9]+$'
    shows '^ended after [0-9]+ of 200 cases$'
    run -0 "$SSBROUTE" decide --explain - <<<"${lines[2]}"
    shows CHOOSE-1
}

@test "exhaustive: another reading passes unless it is excluded or inconsistent" {
    local other="$router --reading self-address=address-or-mirror"
    run -0 slice --impl "$other"
    shows 'self-address: address-or-mirror, not the preferred answer'
    echo '{"readings": {"self-address": "address"}}' >profile.json
    run -1 slice --impl "$other" --profile profile.json
    run -1 slice --optional --impl "$(alternating 2 "$router" "$other")"
    [ "${lines[-1]}" = 'failed; inconsistent readings: self-address' ]
    run -1 slice --impl "$router --reading forwarding-inactive=delay"
}

@test "exhaustive: unsupported scenarios pass only with --no-strict, and only if others are answered" {
    local nothing
    nothing=$(always '{"unsupported": "all"}')
    run -1 slice --impl "$(alternating 2 "$router" "$nothing")"
    shows '--no-strict accepts them'
    run -0 slice --impl "$(alternating 2 "$router" "$nothing")" --no-strict
    run -1 slice --impl "$nothing" --no-strict
    [ "${lines[-1]}" = 'failed; nothing tested; 200 of 200 cases were not answered' ]
}

@test "exhaustive: --list prints protocol requests, and shards partition them" {
    slice --list >all
    [ "$("$SSBROUTE" serve <all | grep -c '"permitted"')" -eq 200 ]
    diff <(sort all) <({ slice --list --shard 1/2; slice --list --shard 2/2; } | sort)
}

@test "exhaustive: wrong arguments" {
    run -2 slice --impl ./missing
    run -2 slice --impl "$drops" --report json=r.json
    shows '--report: cannot be used with --exhaustive'
    run -2 conform --impl "$drops" --every 5
    run -2 conform --impl "$drops" --exhaustive --every 0
}

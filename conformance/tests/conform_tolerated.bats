#!/usr/bin/env bats
# Tolerated replies fail a run only with --optional, in every judge.

load conform

emulator() { echo "python3 ${here@Q}/test_implementations/emulator.py $*"; }
both() { emulator --deviate rejects-mirror --deviate drops-loop "$@"; }

@test "conform and harness.py tolerate the same replies" {
    local harness=(python3 "$root/packaging/suite/harness.py") options counts
    "$SSBROUTE" cases --no-derived | grep -v '"optional"' >cases.jsonl
    for options in rejects-mirror drops-loop 'drops-loop --answer permitted --reading expiry-instant=live'; do
        run -0 conform --cases cases.jsonl --impl "$(emulator --deviate "$options")"
        counts=$(grep -oE ' [0-9]+ conforms, .* differs' <<<"$output")
        run -0 "${harness[@]}" cases.jsonl sh -c "$(emulator --deviate "$options")"
        shows "$counts"
        run -1 conform --optional --cases cases.jsonl --impl "$(emulator --deviate "$options")"
        run -1 "${harness[@]}" --optional cases.jsonl sh -c "$(emulator --deviate "$options")"
    done
}

@test "rejecting the route of example 3 does not hide a mirroring bug" {
    run -1 conform --no-derived --impl "$(both --deviate choose-1-left-out)"
    run -1 conform --no-derived --impl "$(both --deviate send-1-without-mirror)"
}

@test "fuzz and --exhaustive count tolerated replies" {
    run -0 "$SSBROUTE" fuzz --seed 1 --cases 300 --impl "$(both)"
    shows '; [0-9]+ tolerated'
    run -1 "$SSBROUTE" fuzz --optional --seed 1 --first --impl "$(both)"
    run -0 conform --exhaustive --every 2000 --impl "$(both)"
    shows ' differs'
    run -1 conform --exhaustive --every 2000 --optional --impl "$(both)"
}

@test "--laws skips the checks with a tolerated reply" {
    run -0 conform --laws --timeout 60 --impl "$(both --answer permitted)"
    shows '[0-9]+ checks skipped for a tolerated reply'
    run -1 conform --laws --optional --impl "$(both --answer permitted)"
}

@test "a timeline may be rejected only if it starts with the route of example 3" {
    local rejecting=(--timelines --no-derived --impl "$(always '{"error": "invalid route"}')")
    run -1 conform "${rejecting[@]}" --filter 'timelines/example-3-mirroring/*'
    shows ' ([0-9]+) cases?, \1 differs$'
    run -0 conform "${rejecting[@]}" --filter 'timelines/example-3-mirroring/*' --update-known known.txt
    run -1 conform "${rejecting[@]}" --filter 'timelines/example-3-mirroring/*' --optional
    run -1 conform "${rejecting[@]}" --filter 'timelines/failover/*'
}

@test "an older list with a tolerated error holds only as long as the error does" {
    local example=(--no-derived --filter 'errata/c-6/*')
    printf 'complete decisions edition 4\nerror errata/c-6/outgoing-route-as-printed\n' >known.txt
    run -0 conform "${example[@]}" --impl "$(both)" --known known.txt
    run -1 conform "${example[@]}" --impl "$router" --known known.txt
    sed -i 's/^error/violates/' known.txt
    run -1 conform "${example[@]}" --impl "$(both)" --known known.txt
    shows 'known.txt:2: remove `violates'
}

@test "a list of an older edition fails if it names a timeline that passes" {
    local late=timelines/return-path/acknowledgement-after-the-lifetime
    printf 'complete timelines edition 4\nviolates %s\n' $late >known.txt
    run -1 conform --timelines --filter $late --impl "python3 ${root@Q}/conformance/implementations/python/broker.py" --known known.txt
    shows 'remove `violates'
}

@test "a reply that only another profile tolerates names the declared answer" {
    run -1 conform --profile literal --filter 'readings/transport-self-address/*forwarding-on' --impl "$drops"
    shows 'tolerated only under transport-self-address=outside, and the profile declares transport-self-address=send'
    shows_not 'no reading'
}

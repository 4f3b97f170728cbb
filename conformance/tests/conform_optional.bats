#!/usr/bin/env bats
# Optional cases: a correct router with other conventions about values fails only with --optional.

load conform

other() { echo "python3 ${here@Q}/test_implementations/other_conventions.py --answer permitted --deviate $1"; }
values() { conform --filter 'rules/addresses-and-identifiers/*' --filter 'examples/1-*' "$@"; }

@test "routers with lenient and with strict parsers pass every required case" {
    local kind
    for kind in lenient strict; do
        run -0 conform --timeout 60 --impl "$(other $kind)"
        shows '^optional cases that differ .*: [0-9]+ '
        shows_not '^differs '
        run -1 values --optional --impl "$(other $kind)"
        shows_not 'differs'
    done
}

@test "the examples and the counterparts of optional cases are required" {
    run -0 "$SSBROUTE" cases --no-derived --filter '*-valid-routes*'
    shows_not '"optional"|"error"'
    run -0 "$SSBROUTE" cases --filter 'examples/*'
    shows_not '"optional"'
}

@test "a timeline with an invalid route is optional, also after an export" {
    "$SSBROUTE" cases --timelines --filter '*/picked-at-the-last-resort' >cases.jsonl
    grep -q '"optional":"invalid-route"' cases.jsonl
    local rejecting=(--timelines --cases cases.jsonl --impl "$(always '{"error": "invalid route"}')")
    run -1 conform "${rejecting[@]}"
    shows ' 1 differs$'
    run -1 conform "${rejecting[@]}" --optional
    shows ' 1 error$'
    sed -i 's/,"optional":"invalid-route"//' cases.jsonl
    run -1 conform "${rejecting[@]}"
    shows ' 1 error$'
}

@test "an optional case does not count for --max-failures, and can be unsupported" {
    run -0 values --max-failures 1 --impl "$(other strict)"
    local only=(--errors --filter errors/second-of-60 --filter errors/no-msdb
        --impl "$router | sed -u '/no such time/s/\"error\"/\"unsupported\"/'")
    run -0 conform "${only[@]}"
    shows '1 conforms, 1 unsupported'
    run -1 conform "${only[@]}" --optional
}

@test "a run in which every case differs has tested nothing" {
    run -1 conform --errors --filter errors/second-of-60 --impl "$drops"
    shows '^failed; nothing tested'
}

@test "reports mark optional cases, and merging keeps the result" {
    run -0 values --impl "$(other strict)" --report json=1.json --report junit=1.xml --report tap=1.tap --shard 1/2
    grep -q '<skipped message="differs: ' 1.xml
    grep -q '^ok .* # SKIP optional$' 1.tap
    run -0 values --impl "$(other strict)" --report json=2.json --shard 2/2
    grep -q '"optional": "invalid-route"' 1.json 2.json
    run -0 "$SSBROUTE" report merge 1.json 2.json
    run -1 values --impl "$(other strict)" --report json=2.json --shard 2/2 --optional
    run -2 "$SSBROUTE" report merge 1.json 2.json
    shows '--optional differs'
}

@test "known failures of optional cases are checked only with --optional, and survive an update without it" {
    run -0 values --impl "$(other strict)" --update-known known.txt
    run ! grep -q '^error ' known.txt
    run -0 values --impl "$(other strict)" --update-known known.txt --optional
    grep -q '^error ' known.txt
    cp known.txt before.txt
    run -0 values --impl "$(other strict)" --update-known known.txt
    cmp before.txt known.txt
    run -0 values --impl "$router" --known known.txt
    run -1 values --impl "$router" --known known.txt --optional
}

@test "harness.py and conform agree on exported optional cases" {
    local harness=(python3 "$root/packaging/suite/harness.py") differing
    "$SSBROUTE" cases --no-derived >cases.jsonl
    run -0 conform --cases cases.jsonl --impl "$(other strict)"
    differing=$(grep -oE ' [0-9]+ differs' <<<"$output")
    run -0 "${harness[@]}" cases.jsonl sh -c "$(other strict)"
    shows "$differing"
    run -1 "${harness[@]}" --optional cases.jsonl sh -c "$(other strict)"
}

@test "fuzz draws optional scenarios only with --optional" {
    run -0 "$SSBROUTE" fuzz --seed 1 --cases 1000 --impl "$(other lenient)"
    run -0 "$SSBROUTE" fuzz --seed 1 --cases 1000 --impl "$(other strict)"
    run -1 "$SSBROUTE" fuzz --seed 1 --first --optional --impl "$(other strict)"
    shows 'reproduce with: ssbroute fuzz --optional '
}

@test "--laws and --exhaustive require optional scenarios only with --optional" {
    run -0 conform --laws --timeout 60 --impl "$(other strict)"
    run -1 conform --laws --optional --impl "$(other strict)"
    shows 'the catalog cannot hold this value'
    run -0 conform --exhaustive --every 1000 --impl "$(other strict)"
    run -1 conform --exhaustive --every 1000 --optional --impl "$(other strict)"
}

# precise_case ID ROUTES OUTCOME: an incoming message, at a time with microseconds.
precise_case() {
    printf '{"id": "%s", "scenario": {"now": "2026-03-01T08:00:00.000001Z", "message": {"to_service_name": "S"}, ' "$1"
    printf '"instance": {"databases": [{"name": "msdb", "services": ["S"], "routes": [%s]}]}}, "permitted": [%s]}\n' "$2" "$3"
}

@test "a user's case is required unless it is marked optional" {
    precise_case remote '{"name": "R", "address": "TCP://a:4022"}' '{"outcome": "drop"}' >cases.jsonl
    precise_case local '{"name": "R", "address": "LOCAL"}' '{"outcome": "deliver", "database": "msdb"}' >>cases.jsonl
    run -0 conform --cases cases.jsonl --impl "$router"
    run -1 conform --cases cases.jsonl --impl "$drops"
    shows '1 conforms, 1 violates'
    sed -i 's/"id": "local"/&, "optional": "time-precision"/' cases.jsonl
    run -0 conform --cases cases.jsonl --impl "$drops"
    shows '1 conforms, 1 differs'
    run -1 conform --cases cases.jsonl --impl "$drops" --optional
}

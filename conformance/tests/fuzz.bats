#!/usr/bin/env bats
# ssbroute fuzz, against implementations that are right and wrong.

load conform

fuzz() {
    run --separate-stderr "$SSBROUTE" fuzz "$@"
    printf '%s\n' "$output" "$stderr"
}

@test "fuzz finds nothing wrong with the oracle and the sample implementation" {
    fuzz --impl "'$SSBROUTE' serve" --cases 300 --seed 1
    [ "$status" -eq 0 ]
    fuzz --impl "$router" --cases 300 --seed 1
    [ "$status" -eq 0 ]
    shows 'seed 1'
    shows '300 scenarios asked, 0 answers wrong'
}

@test "fuzz finds a fault, shrinks it to a few routes, and writes a golden case that shows it" {
    fuzz --impl "$router --deviate match-2-left-out" --cases 400 --seed 7
    [ "$status" -eq 1 ]
    shows '^violates \./found/[0-9]+\.json, [0-3] routes?$'
    # The same case is found wrong by conform, and right for who is right.
    run conform --impl "$router --deviate match-2-left-out" --cases found
    [ "$status" -eq 1 ]
    run conform --impl "$router" --cases found
    [ "$status" -eq 0 ]
    shows ' cases, [0-9]+ conforms$'
    # Each is found again by its own seed.
    local found=(found/*.json)
    fuzz --impl "$router --deviate match-2-left-out" --seed "$(basename "${found[0]}" .json)" --cases 1 --output again
    [ "$status" -eq 1 ]
    [ -s "again/${found[0]}" ]
}

@test "fuzz stops at the first disagreement where that is asked" {
    fuzz --impl "$router --deviate match-2-left-out" --cases 4000 --seed 7 --first
    [ "$status" -eq 1 ]
    local found=(found/*.json)
    [ "${#found[@]}" -eq 1 ]
    shows ' [0-9]{1,3} scenarios? asked, [0-9]+ answers? wrong, 1 kind of disagreement'
}

@test "fuzz reduces an ignored lifetime to one route" {
    fuzz --impl "$router --deviate expiry-ignored" --cases 4000 --seed 7 --first
    shows '^violates .*, 1 route$'
}

@test "fuzz finds faults that only the spelling of times shows" {
    fuzz --impl "$router --deviate expiry-without-offset" --cases 4000 --seed 1 --first
    [ "$status" -eq 1 ]
    grep -qE '[0-9][+-][0-9]{2}:[0-9]{2}"' found/*.json
}

@test "fuzz finds bugs with real values, and shrinks a long list to the size that matters" {
    local buggy="python3 ${root@Q}/conformance/implementations/python/variants/value_deviations.py --deviate"
    fuzz --impl "$buggy local-suffix" --seed 1 --first --output hosts
    [ "$status" -eq 1 ]
    grep -q 'corp\.local:' hosts/found/*.json
    fuzz --impl "$router --deviate twelve-routes-seen" --seed 1 --first
    [ "$status" -eq 1 ]
    shows '^violates \./found/[0-9]+\.json, 1[34] routes$'
}

@test "fuzz judges one that crashes, and one that never answers" {
    fuzz --impl "$misbehaving crash 20" --cases 60 --seed 1
    [ "$status" -eq 1 ]
    shows '^crash '
    fuzz --impl 'sleep 1001' --cases 20 --seed 1 --timeout 0.2
    [ "$status" -eq 2 ]
}

@test "fuzz stops when it abandons an implementation, and counts only the requests that it sent" {
    fuzz --impl "$misbehaving silent 1" --cases 5000 --seed 1 --timeout 2
    [ "$status" -eq 1 ]
    shows ': 3 scenarios asked, 3 answers wrong'
    shows '^stopped early: the implementation was abandoned after it wrote nothing for 2 s'
}

@test "the command that reproduces a disagreement repeats every option except the bounds of the search" {
    cp "$root/spec/profiles/preferred.json" "it's mine.json"
    fuzz --time 100 --first --timeout 30 --strict --optional=false --profile "it's mine.json" --seed 1 --impl "$drops"
    shows "reproduce with: ssbroute fuzz --timeout 30 --strict --optional=false --profile 'it'.''s mine.json' --impl .* --seed [0-9]+ --cases 1\$"
    mv found first
    run -1 sh -c "$(sed -n "s|.*reproduce with: ssbroute|'$SSBROUTE'|p" <<<"$output")"
    diff -r first found
}

@test "fuzz says how many scenarios were not answered" {
    fuzz --impl "$(always '{"unsupported": "everything"}')" --cases 30 --seed 1 --no-strict
    [ "$status" -eq 1 ]
    shows '30 scenarios asked, .*; 30 not answered \(unsupported\)$'
    shows '^failed; nothing tested; '
}

@test "each seed of fuzz asks other scenarios" {
    local seed
    for seed in 1 2; do
        cat >"note-$seed.py" <<PYTHON
import json, sys
for line in sys.stdin:
    request = json.loads(line)
    if "scenario" in request:
        print(json.dumps(request["scenario"], sort_keys=True), file=open("asked-$seed", "a"))
        print(json.dumps({"id": request["id"], "unsupported": "all"}), flush=True)
    else:
        print('{"protocol": 1, "implementation": "notes", "version": "1"}', flush=True)
PYTHON
        fuzz --impl "python3 note-$seed.py" --seed $seed --cases 200
        shows '200 scenarios asked'
    done
    # The smallest scenarios may come twice.
    [ "$(sort -u asked-1 | comm -12 - <(sort -u asked-2) | wc -l)" -lt 20 ]
}

@test "fuzz ends when its time is over" {
    SECONDS=0
    fuzz --impl "$router" --time 2 --seed 3
    [ "$status" -eq 0 ]
    [ "$SECONDS" -lt 30 ]
}

@test "fuzz takes numbers as they stand" {
    local arguments
    for arguments in '--cases -1' '--seed 99999999999999999999' '--time nan' '--time 1e300' '--timeout inf'; do
        # shellcheck disable=SC2086
        fuzz --impl "$router" $arguments
        echo "$arguments: $status $output"
        [ "$status" -eq 2 ]
    done
}

@test "unsupported scenarios fail a search, unless it has --no-strict" {
    local partial=(fuzz --seed 1 --cases 6 --impl "$(alternating 2 "$router" "$(always '{"unsupported": "all"}')")")
    run -1 "$SSBROUTE" "${partial[@]}"
    [ "${lines[-1]}" = 'failed; 3 of 6 cases were not answered' ]
    run -0 "$SSBROUTE" "${partial[@]}" --no-strict
}

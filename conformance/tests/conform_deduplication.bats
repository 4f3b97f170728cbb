#!/usr/bin/env bats
# The deduplication probe, alone and as part of a run.

load conform

balancing() { printf 'python3 %q %q %q' "$here/test_implementations/balancing.py" "$@"; }
planted() { printf 'python3 %q --pick random --deviate %q' "$root/conformance/implementations/python/variants/invariant_deviations.py" "$1"; }

@test "each way of picking passes with deduplication, and fails without it" {
    local pick
    for pick in random turns turns-per-table turns-between-services hash-of-message hash-of-table; do
        echo "$pick"
        run -0 conform --deduplication --strict --impl "$(balancing "$pick" distinct)"
        shows '^12 of 12 shapes passed'
        run -1 conform --deduplication --impl "$(balancing "$pick" rows)"
        shows '^0 of 12 shapes passed, 11 failed, 0 skipped, 1 warning'
    done
}

@test "a router that takes the first or last route needs no deduplication" {
    run -0 conform --deduplication --impl "$(balancing first rows)" --impl "$(balancing last rows)"
    [ "$(grep -c '^12 of 12 shapes passed' <<<"$output")" -eq 2 ]
}

@test "the reference and the example routers pass" {
    local implementation
    for implementation in "'$SSBROUTE' serve --sample "{1,2,3} "$router --pick random" "'$ADAPTER'"; do
        run -0 conform --deduplication --strict --impl "$implementation"
        shows '^12 of 12 shapes passed'
    done
}

@test "the probe uses only required values" {
    conform --deduplication --impl "tee requests.jsonl | $(balancing first rows)"
    sed -n '2~50s/^{"id": *\([0-9]*\)/{"permitted": [{"outcome": "delay"}], "id": "case-\1"/p' requests.jsonl >cases.jsonl
    run -1 conform --cases cases.jsonl --impl "$drops"
    shows ": $(wc -l <cases.jsonl) cases, $(wc -l <cases.jsonl) violates"
}

@test "a failure shows the table and the counts" {
    run -1 conform --deduplication --impl "$(planted no-deduplication-incoming)"
    shows '^failed incoming: copies of a route raise its share .* got [0-9]+ messages, and the other route got [0-9]+$'
    shows 'routes of msdb'
    [ "$(grep -c '"address"' <<<"$output")" -eq 10 ]
    shows '^11 of 12 shapes passed, 1 failed'
}

@test "copies that raise the share of their identifier cause only a warning" {
    run -0 conform --deduplication --strict --impl "$(planted picks-identifier-by-row)"
    shows '^warning two-identifiers: .*its identifier \(MATCH-3\)'
    shows '^11 of 12 shapes passed, 0 failed, 0 skipped, 1 warning$'
    two_outcomes
    run -0 conform --cases corpus --repeat 2 --impl "$(planted picks-identifier-by-row)"
    shows '^warning: .*its identifier \(MATCH-3\)'
    shows_not CHOOSE-0
}

@test "a pick of identifiers by row has its own caveat, unless the router also breaks CHOOSE-0" {
    run -0 conform --no-derived --impl "$(planted picks-identifier-by-row)"
    [[ ${lines[-3]} == *conforms && ${lines[-2]} == *permitted*MATCH-3* ]]
    two_outcomes
    run -0 conform --cases corpus --repeat 2 --impl "$(balancing random rows)"
    shows '^warning: .*MATCH-3'
    [[ ${lines[-3]} == *conforms && ${lines[-2]} == *--deduplication* && ${lines[-2]} != *MATCH-3* ]]
}

@test "an unsupported shape is skipped and named, unless the run is strict" {
    local partial="node '$root/conformance/implementations/node/adapter.mjs'"
    command -v node || skip 'Node.js is not installed'
    run -0 conform --deduplication --impl "$partial"
    shows '^skipped different-lifetimes: unsupported: lifetimes'
    run -1 conform --deduplication --strict --impl "$partial"
}

@test "a run fails if it measures nothing or gets a wrong answer" {
    run -1 conform --deduplication --impl "'$SSBROUTE' serve"
    shows '^skipped catch-all: a set'
    shows 'no shape was measured'
    run -1 conform --deduplication --impl "$router --deviate send-1-without-mirror"
    shows '^failed mirrored: expected'
    run -1 conform --deduplication --impl "$router --deviate forward-2-left-out --answer permitted"
    shows '^failed incoming: '
    run -1 conform --deduplication --impl "sed -u 400q | $router"
    shows '^1 of 12 shapes passed, 1 failed, 10 skipped'
    run -2 conform --deduplication --impl false
    run -2 conform --deduplication --impl "$router" --filter '*'
    shows 'cannot be used with --deduplication'
}

@test "an unfiltered run warns only of a raised share, and still passes" {
    run -0 conform --no-derived --impl "$(planted identity-with-lifetime)"
    shows '^warning: copies of a route raise its share.*: different-lifetimes\.'
    run -0 conform --filter 'examples/*' --impl "$(planted identity-with-lifetime)"
    shows_not warning
    run -0 conform --no-derived --impl "$router --pick first"
    shows_not warning
}

@test "repeat warns about copies and about routes that never alternate, and still passes" {
    two_outcomes
    run -0 conform --impl "$(balancing random distinct)" --cases corpus --repeat 2
    shows_not 'warning'
    run -0 conform --impl "$(balancing first rows)" --cases corpus --repeat 2
    shows '^warning: balanced routes never alternate'
    shows_not 'copies of a route'
    run -0 conform --impl "$(balancing random rows)" --cases corpus --repeat 2 --report json=report.json
    shows '^warning: copies of a route raise its share'
    shows_not 'never alternate'
    check_report report report.json
    run -0 "$SSBROUTE" report merge report.json
    shows '^warning: copies of a route raise its share'
    run -0 conform --impl "$(balancing first rows)" --cases corpus
    shows_not 'warning'
}

@test "the kit catches each planted bug in deduplication or in the order of the rules" {
    python3 "$root/conformance/implementations/python/test_invariant_deviations.py" "$SSBROUTE"
}

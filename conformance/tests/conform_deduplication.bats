#!/usr/bin/env bats
# The deduplication cases.

load conform

balancing() { printf 'python3 %q %q %q' "$here/test_implementations/balancing.py" "$@"; }
planted() { printf 'python3 %q --pick random --deviate %q' "$root/conformance/implementations/python/variants/invariant_deviations.py" "$1"; }

@test "each way of picking passes with deduplication, and fails without it" {
    local pick
    for pick in random turns turns-per-table turns-between-services hash-of-message hash-of-table; do
        echo "$pick"
        run -0 conform --deduplication --impl "$(balancing "$pick" distinct)"
        shows ': 11 cases, 11 conforms$'
        run -1 conform --deduplication --impl "$(balancing "$pick" rows)"
        shows ': 11 cases, 11 violates$'
    done
}

@test "a router that takes the first or last route needs no deduplication" {
    run -0 conform --deduplication --impl "$(balancing first rows)" --impl "$(balancing last rows)"
    shows '11 of 11 conform +11 of 11 conform$'
}

@test "the reference and the example routers pass" {
    local implementation
    for implementation in "'$SSBROUTE' serve --sample "{1,2,3} "$router --pick random" "'$ADAPTER'"; do
        run -0 conform --deduplication --impl "$implementation"
        shows ': 11 cases, 11 conforms$'
    done
}

@test "the cases use only required values" {
    conform --deduplication --impl "tee requests.jsonl | $(balancing first rows)"
    sed -n '2~50s/}$/, "outcome": {"outcome": "drop"}}/p' requests.jsonl >log.jsonl
    run -1 --separate-stderr "$SSBROUTE" check-decisions --json log.jsonl
    [ "$(grep -c '"passed":false' <<<"$output")" -ge 50 ]
    shows_not '"convention"'
}

@test "a failure shows the table and the counts, but no likely cause or reduced scenario" {
    run -1 conform --deduplication --impl "$(planted no-deduplication-incoming)"
    shows '^A scenario of deduplication/incoming:$'
    shows '^    copies of a route raise its share .* got [0-9]+ messages, and the other route got [0-9]+$'
    shows_not 'Likely cause|Smallest failing|concentrate'
}

@test "a failure of different-mirrors says that identity ignores the mirror address" {
    run -1 conform --filter deduplication/different-mirrors --impl "$(balancing random rows)"
    shows 'identical even if their mirror addresses differ'
}

@test "a shape that fails by its counts does not hide the likely cause of other failures" {
    run -1 conform --filter 'rules/expiry/*' --filter deduplication/catch-all --impl "$(planted no-deduplication) --deviate expiry-ignored" --report tap=r.tap
    shows '^EXPIRY-1  It answers as if'
    grep -q '^not ok .* deduplication/catch-all' r.tap
}

@test "an unsupported shape fails, unless it is newer than the list" {
    local partial=(--filter 'deduplication/different-*' --filter 'examples/1-*/outgoing-service-here'
        --impl "node '$root/conformance/implementations/node/adapter.mjs'")
    command -v node || skip 'Node.js is not installed'
    run -1 conform "${partial[@]}"
    shows '^unsupported 1 case: lifetimes'
    echo 'complete decisions edition 7' >known.txt
    run -0 conform "${partial[@]}" --known known.txt
    run -1 conform --filter deduplication/catch-all --impl "$(balancing random rows)" --known known.txt
    echo 'complete decisions edition 8' >known.txt
    run -1 conform "${partial[@]}" --known known.txt
}

@test "a set is left out, and a wrong answer or a crash fails its shape" {
    run -0 conform --filter deduplication --filter 'examples/1-*' --impl "'$SSBROUTE' serve"
    shows ': 20 cases, 20 conforms$'
    run -1 conform --deduplication --impl "'$SSBROUTE' serve"
    shows 'answer with single outcomes'
    run -1 conform --filter deduplication/mirrored --impl "$router --deviate send-1-without-mirror"
    shows '^    expected one of send'
    run -1 conform --deduplication --impl "$router --deviate forward-2-left-out --answer permitted"
    shows '^violates deduplication/incoming'
    run -1 conform --filter deduplication/catch-all --impl "sed -u 100q | $router"
    shows '^crash deduplication/catch-all'
    run -2 conform --deduplication --impl false
    run -2 conform --deduplication --impl "$router" --timelines
}

@test "one set does not hide a biased router, and a second reply to the last request fails" {
    local shape=(--filter deduplication/catch-all)
    run -1 conform "${shape[@]}" --impl "$(alternating 200 "$(balancing random rows)" "${SSBROUTE@Q} serve")"
    shows '^violates deduplication/catch-all'
    run -0 conform "${shape[@]}" --impl "$(alternating 2 "$(balancing random distinct)" "${SSBROUTE@Q} serve")"
    run -1 conform "${shape[@]}" --impl "$(balancing first rows) | tee replies.jsonl; tail -n 1 replies.jsonl"
    shows '^garbage deduplication/catch-all'
}

@test "a crash on the tables with two identifiers fails picked-identifier" {
    local one_identifier=(--filter deduplication/picked-identifier)
    run -0 conform "${one_identifier[@]}" --impl "tee requests.jsonl | $router"
    run -1 conform "${one_identifier[@]}" --impl "sed -u $(($(wc -l <requests.jsonl) - 5))q | $router"
    shows '^crash deduplication/picked-identifier'
}

@test "the first shard of a run has the shapes, and filters select them by id or rule" {
    shapes() { conform --list --no-derived "$@" | grep -c ^deduplication/; }
    [ "$(shapes)" -eq 11 ]
    [ "$(shapes --shard 1/3)" -eq 11 ]
    [ "$(shapes --shard 2/3)" -eq 0 ]
    [ "$(shapes --filter CHOOSE-0)" -eq 11 ]
    [ "$(shapes --filter 'examples/*')" -eq 0 ]
    [ "$(shapes --transcribed)" -eq 0 ]
}

@test "a failing shape fails a merge, and a list records it without repeating it" {
    local cases=(--filter deduplication/catch-all --filter 'examples/1-*') biased
    biased=$(planted no-deduplication)
    run -1 conform "${cases[@]}" --impl "$biased" --shard 1/2 --report json=1.json --report html=1.html
    run -0 conform "${cases[@]}" --impl "$biased" --shard 2/2 --report json=2.json
    run -1 "$SSBROUTE" report merge 1.json 2.json
    shows ': 21 cases, 20 conforms, 1 violates$'
    run -0 conform --filter deduplication/catch-all --impl "tee -a requests.jsonl | $biased" --update-known known.txt
    grep -qx 'violates deduplication/catch-all' known.txt
    [ "$(wc -l <requests.jsonl)" -lt 600 ]
    run -0 conform --filter 'examples/1-*' --impl "$biased" --known known.txt
    run -1 conform "${cases[@]}" --impl "$router" --known known.txt
    shows 'remove `violates deduplication/catch-all`'
    check_report report 1.json
}

@test "repeat warns about routes that never alternate, and still passes" {
    two_outcomes
    run -0 conform --impl "$(balancing random distinct)" --cases corpus --repeat 2
    shows_not 'warning'
    run -0 conform --impl "$(balancing first rows)" --cases corpus --repeat 2
    shows '^warning: balanced routes never alternate'
    run -0 conform --impl "sed -u 30q | $(balancing first rows)" --cases corpus --repeat 2
    shows '^warning: with two routes for one service, the implementation closed its output'
    run -0 conform --impl "$(balancing first rows)" --cases corpus
    shows_not 'warning'
}

@test "the kit catches each planted bug in deduplication or in the order of the rules" {
    python3 "$root/conformance/implementations/python/test_invariant_deviations.py" "$SSBROUTE"
}

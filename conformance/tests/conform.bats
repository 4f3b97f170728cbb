#!/usr/bin/env bats
# ssbroute conform: its verdicts, and which cases it asks.

load conform

# ---- Verdicts ------------------------------------------------------------------------------------------------

@test "the oracle conforms to the whole corpus, and follows the preferred readings" {
    run conform --impl "'$SSBROUTE' serve" --cases "$golden" --optional
    [ "$status" -eq 0 ]
    shows_not 'not the preferred|inconsistent'
    # It makes a difference only together with another reading.
    [ "$(grep 'not seen' <<<"$output")" = '  not seen: only-route' ]
    shows '^passed$'
}

@test "the sample implementation conforms, with one outcome, all of them, and several jobs" {
    local answer
    for answer in outcome permitted contested; do
        run conform --impl "$router --answer $answer" --cases "$golden" --jobs 2
        [ "$status" -eq 0 ]
        shows '^passed$'
        shows ' cases, [0-9]+ conforms$'
    done
}

@test "violates: with the expected set, the rules and what came" {
    judged 1 "$drops"
    shows '^violates examples/1-default-configuration/'
    shows 'expected deliver to .*, got drop \(SCOPE-1, .*\); no reading of the specification permits it'
    shows '^failed$'
}

@test "contested: the reading is named, and it is no failure" {
    pending
    # The example shows that the delay is not due to absent-service-incoming.
    run -0 conform --impl "$router --reading pending-route-request=delay" --cases "$examples" --cases corpus --filter one --filter 'examples/1-*'
    shows '^contested one/absent'
    shows 'permitted only under pending-route-request=delay'
    shows 'pending-route-request: delay, not the preferred answer \(one/absent\)'
}

@test "a run with only unsupported cases fails, unless a list names them" {
    local nothing
    nothing=$(always '{"unsupported": "everything"}')
    judged 1 "$nothing"
    shows '^unsupported 20 cases: everything$'
    shows '^Unsupported cases fail the run; --update-known'
    shows '^failed; nothing tested; 20 of 20 cases were not answered$'
    judged 1 "$nothing" --no-strict
    judged 0 "$nothing" --update-known known.txt --report html=report.html
    grep -q '<h1>.*>nothing tested<' report.html
    shows '^nothing tested; 20 of 20 cases were not answered$'
    sed -i '$d' known.txt
    judged 1 "$nothing" --known known.txt --no-strict
}

@test "error" {
    judged 1 "$(always '{"error": "/instance: too hard"}')"
    shows ' 20 cases, 20 error$'
    shows_not 'Likely cause'
}

@test "incomplete: outcomes are missing in a whole set" {
    two_outcomes
    run conform --impl "$(always '{"permitted": [{"outcome": "forward", "address": "tcp://A:1/x"}]}')" --cases corpus
    [ "$status" -eq 1 ]
    shows '^incomplete two/either'
    shows 'outcomes are missing'
}

@test "a whole set in any order and spelling conforms; one outcome too many violates" {
    two_outcomes
    local a='{"outcome": "forward", "address": "tcp://A:1/x"}' b='{"outcome": "forward", "address": "TCP://b:1"}'
    run conform --impl "$(always "{\"permitted\": [$b, $a]}")" --cases corpus
    [ "$status" -eq 0 ]
    run conform --impl "$(always "{\"permitted\": [$b, $a, {\"outcome\": \"drop\"}]}")" --cases corpus
    [ "$status" -eq 1 ]
    shows '^violates two/either'
}

@test "a whole set under another reading is contested" {
    pending
    run conform --impl "$(always '{"permitted": [{"outcome": "delay"}]}')" --cases corpus
    [ "$status" -eq 0 ]
    shows '^contested one/absent'
}

@test "some unsupported cases fail a run, unless it has --no-strict" {
    local partial
    partial=$(alternating 4 "'$SSBROUTE' serve" "$(always '{"unsupported": "this"}')")
    judged 1 "$partial"
    shows '^failed; 5 of 20 cases were not answered$'
    judged 0 "$partial" --no-strict
    shows '^passed; 5 of 20 cases were not answered$'
    judged 2 "$partial" --strict --no-strict
}

@test "a filter that matches nothing is refused, even if another one matches" {
    judged 2 "'$SSBROUTE' serve" --filter 'exmaples/2-*'
    [[ $stderr == 'ssbroute: --filter exmaples/2-*: no case matches'* ]]
    run -2 "$SSBROUTE" cases --filter 'examples/1-*' --filter 'exmaples/2-*'
}

@test "a filter can be a rule, which also selects the groups that test it" {
    "$SSBROUTE" cases --no-derived | grep -E '"rules":[^]]*"EXPIRY-1"|^."id":"rules/expiry/' >expected.jsonl
    diff expected.jsonl <("$SSBROUTE" cases --no-derived --filter EXPIRY-1)
    run -0 conform --list --filter EXPIRY-1
    diff <(grep -v ^derived/ <<<"$output") <(cut -d '"' -f 4 expected.jsonl)
    shows '^derived/rules/expiry/'
    run -0 conform --list --timelines --filter MIRROR-2
    shows '^timelines/failover/'
    run -2 conform --list --no-derived --filter MIRROR-2
}

@test "case files of the other suite are rejected with the option to change" {
    run -2 conform --impl "$drops" --cases "$golden/timelines"
    shows 'no decisions found; add --timelines'
    run -2 conform --impl "$drops" --cases "$examples" --timelines
    shows 'no timelines found; omit --timelines'
}

@test "zero cases are an error" {
    run --separate-stderr conform --impl "$drops" --cases "$examples" --filter '*/1-*/outgoing-service-absent' --shard 2/2
    [ "$status" -eq 2 ]
    [[ $stderr == *'no cases selected; check --cases, --filter and --shard'* ]]
}

# ---- What leads to the mistake -------------------------------------------------------------------------------

@test "a planted mistake is blamed on its own rule or on none" {
    local name rule blamed=0
    while read -r name rule; do
        run -1 conform --no-derived --impl "$router --deviate $name --pick first"
        echo "$name"
        [[ ${lines[0]} == 'Smallest failing scenario'* ]]
        [[ $output == *'Likely cause'* ]] || continue
        shows "^$rule  It answers as if"
        blamed=$((blamed + 1))
    done < <(eval "$router" --list-deviations | python3 -c 'import json, sys
for line in sys.stdin: print(*(json.loads(line)[member] for member in ("name", "rule")))')
    [ "$blamed" -ge 8 ]
}

@test "a likely cause names the mistake and quotes the rule" {
    run conform --no-derived --impl "$router --deviate names-without-case"
    shows '^NAME-1  It answers as if service names were case-insensitive'
    shows '^    Service names are compared byte by byte'
    run conform --no-derived --impl "$router --deviate send-1-without-mirror"
    shows 'expected send to (TCP[^ ]+) with mirror_address TCP[^ ]+, got send to \1 without mirror_address'
    run conform --no-derived --impl "$router"
    shows_not 'Likely cause'
}

@test "ignoring pending route requests is blamed on MATCH-4" {
    run -1 conform --impl "$router --deviate pending-requests-ignored"
    shows '^MATCH-4 .*no route request were ever pending'
    shows_not '^NAME-1 '
}

@test "rejecting every input fails the control cases" {
    run -1 conform --errors --impl "$(always '{"error": "no"}')"
    shows '^error errors/control/only-msdb$'
}

@test "several implementations side by side" {
    run conform --impl "$router" --impl "$drops" --cases "$examples" --filter 'examples/1-*' --report html=r.html
    echo "$output"
    [ "$status" -eq 1 ]
    [[ ${lines[0]} == *'always 1' ]]
    shows '^examples/1-[^ ]+ +conforms: de[^ ]+ .*violates: drop$'
    shows '20 of 20 conform +[0-9]+ of 20 conform$'
    grep -q 'Implementations compared' r.html
    run --separate-stderr conform --impl "$router" --impl "$drops" --report json=r.json
    [ "$status" -eq 2 ]
}

@test "inputs that have to be refused" {
    run conform --errors --impl "$router"
    [ "$status" -eq 0 ]
    run conform --errors --impl "'$SSBROUTE' serve" --report json=r.json
    [ "$status" -eq 0 ]
    shows ': 31 cases, 31 conforms$'
    run conform --errors --impl "$drops"
    [ "$status" -eq 1 ]
    shows '^violates errors/no-msdb$'
    shows 'expected an error \(there is no msdb\), got drop'
}

# ---- Cases as text -------------------------------------------------------------------------------------------

@test "a folder that is called golden is not taken for the cases" {
    mkdir golden
    echo '{}' >golden/none.json
    run conform --list --no-derived
    [ "$status" -eq 0 ]
    [ "${#lines[@]}" -gt 400 ]
}

# ---- Choosing cases ------------------------------------------------------------------------------------------

@test "list prints ids and runs nothing" {
    run conform --cases "$examples" --list --filter '*/outgoing-*' --impl 'exit 1'
    [ "$status" -eq 0 ]
    shows '^examples/1-default-configuration/outgoing-'
    shows_not 'incoming'
}

@test "shards part the cases: none is missing, none is twice" {
    conform --cases "$examples" --list | sort >all
    for k in 1 2 3; do conform --cases "$examples" --list --shard $k/3; done | sort >parts
    diff all parts
}

@test "bad arguments are refused" {
    local arguments
    for arguments in '--shard 0/3' '--shard 4/3' '--shard x' '--jobs 0' '--timeout 0' '--timeout nan' '--repeat 0' '--report pdf=x' \
        '--report json' '--report tap=- --report json=-' '--profile none.json' '--known none.txt' \
        '--max-failures 0' '--errors --timelines' '--errors --profile x' '--known x --update-known x'; do
        # shellcheck disable=SC2086
        run --separate-stderr conform --impl "$drops" --cases "$examples" $arguments
        echo "$arguments: $status $stderr"
        [ "$status" -ne 0 ]
        [ "$status" -ne 1 ]
    done
    run conform --cases "$examples"
    [ "$status" -eq 2 ]
}

# ---- Adapters ------------------------------------------------------------------------------------------------

@test "the adapter in a compiled language conforms" {
    [ -n "$ADAPTER" ] || skip 'not built'
    run conform --impl "'$ADAPTER'" --no-derived
    [ "$status" -eq 0 ]
}

@test "the adapter for Node.js is honest: nothing violates, and much is unsupported" {
    command -v node || skip 'node is not installed'
    run conform --impl "node ${root@Q}/conformance/implementations/node/adapter.mjs" --no-derived --no-strict
    echo "$output" | tail -3
    [ "$status" -eq 0 ]
    shows ' cases, [0-9]{2,} conforms, .*[0-9]+ unsupported$'
}

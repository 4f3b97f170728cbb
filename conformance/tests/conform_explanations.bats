#!/usr/bin/env bats
# How ssbroute conform explains a failure, and what it reports about choices.

load conform

distorting() { printf 'python3 %q %q %q' "$here/test_implementations/distorting.py" "$1" "'$SSBROUTE' serve --sample 1"; }

# case_line ID ROUTES OUTCOME: a message from Shop to Stock, in the format of `ssbroute cases`.
case_line() {
    printf '{"id": "%s", "scenario": {"now": "2026-01-01T00:00:00Z", "instance": {"databases": [{"name": "msdb"},
        {"name": "Archive", "services": ["Unrelated"]}, {"name": "Shop", "routes": [%s]}]},
        "message": {"origin_database": "Shop", "to_service_name": "Stock"}}, "permitted": [%s]}' "$@" | tr -d '\n'
    echo
}
# route NAME SERVICE [LIFETIME]
route() { printf '{"name": "%s", "remote_service_name": "%s", "address": "TCP://%s:4022"%s}' "$1" "$2" "$1" "${3:+, \"lifetime\": \"$3\"}"; }
sent_to() { printf '{"outcome": "send", "address": "TCP://%s:4022"}' "$1"; }
delay='{"outcome": "delay"}'

smallest_scenario() { sed -n '/^Smallest failing scenario/,/^    expected/p' <<<"$output" | sed '1d;$d'; }

# The scenarios of `case_line` are at the instant when this route expires, so the reading expiry-instant decides.
expiring() { route a Stock 2026-01-01T00:00:00Z; }
expired() { route "$1" Stock 2025-01-01T00:00:00Z; }
listed() { sed -nE 's/^(violates|incomplete) (\(known\) )?([^ ]+).*/\3/p' <<<"$output" | paste -sd ' '; }
listed_in_html() { grep -oE '<div id="[^"]+' "$1" | cut -d '"' -f 2 | paste -sd ' '; }

@test "a mistake is named only until a passing case refutes it" {
    case_line mine/upper "$(route a STOCK)" "$delay" >cases.jsonl
    run -1 conform --impl "$(distorting upper-case-names)" --cases cases.jsonl
    shows 'as if service names were case-insensitive'
    case_line mine/lower "$(route a stock)" "$delay" >>cases.jsonl
    run -1 conform --impl "$(distorting upper-case-names)" --cases cases.jsonl --report json=report.json
    shows_not 'Likely cause|NAME-1'
    grep -qF '"likely_causes": []' report.json
}

@test "a mistake that explains only some failures is not named" {
    run -1 conform --no-derived --impl "$router --deviate expiry-ignored --deviate send-1-without-mirror"
    shows_not 'Likely cause'
}

@test "no rule is blamed if mistakes in two rules explain the answers" {
    # The router may read msdb's empty table, or treat the route as expired.
    case_line mine/live "$(route a Stock 2027-01-01T00:00:00Z)" "$(sent_to a)" >cases.jsonl
    run -1 conform --impl "$(always "{\"outcome\": $delay}")" --cases cases.jsonl
    shows_not 'Likely cause'
}

@test "a router that sends to the word TRANSPORT is shown the rule that it lacks" {
    run -1 conform --no-derived --impl "'$SSBROUTE' serve --sample 1 | sed -u 's|\"TCP://[^\"]*|\"TRANSPORT|'" --filter rules/route-kinds/outgoing-transport
    shows '^    TRANSPORT-1  TCP://'
    shows '^ +A chosen TRANSPORT route uses the valid network address'
    shows_not 'Likely cause'
}

@test "the smallest scenario keeps only what fails, in its own spelling, and names the value" {
    case_line mine/late "$(route b Other), $(route a Stock '2040-01-01 05:30:00+05:30')" "$(sent_to a)" >cases.jsonl
    run -1 conform --impl "$(distorting year-2038)" --cases cases.jsonl
    shows '^Smallest failing scenario, reduced from mine/late:$'
    shows '^    It passes with ordinary times in place of .*"2040-01-01 05:30:00\+05:30"\.$'
    [ "$(grep -c 'It passes with' <<<"$output")" -eq 1 ]
    smallest_scenario >smallest.json
    run ! grep -qE 'Archive|Other' smallest.json
    run -0 "$SSBROUTE" decide smallest.json
    shows 'send to TCP://a:4022'
}

@test "a failure that needs many routes reports their number and abbreviates them" {
    local routes='' i
    for i in $(seq 40); do routes+="$(route "r$i" "Other$i"), "; done
    case_line mine/hub "$routes$(route a Stock)" "$(sent_to a)" >cases.jsonl
    run -1 conform --impl "$(distorting twelve-routes)" --cases cases.jsonl
    shows 'no failure was found with fewer than 13 routes'
    shows '\.\.\. 9 more \.\.\.'
}

@test "a case that passes alone is blamed on the earlier request" {
    { case_line mine/before "$(route a Stock)" "$(sent_to a)" && case_line mine/after "$(route b Stock)" "$(sent_to b)"; } >cases.jsonl
    run -1 conform --impl "$(distorting stale)" --cases cases.jsonl
    shows 'passes alone and fails after mine/before, so an earlier request matters'
    shows_not 'Likely cause'
}

@test "a wrong expectation is not blamed on an earlier request" {
    case_line mine/wrong "$(route a Stock)" "$delay" >cases.jsonl
    run -1 conform --impl "'$SSBROUTE' serve --sample 1" --cases cases.jsonl
    shows_not 'passes alone'
}

@test "a sequence stays in one process and one shard" {
    local i
    for i in 1 2 3 4; do
        case_line "derived/mine/case-$i/sequence-route.initial" "$(route a Stock)" "$(sent_to a)"
        case_line "derived/mine/case-$i/sequence-route.changed" "$(route b Stock)" "$(sent_to b)"
    done >cases.jsonl
    run -1 conform --impl "$(distorting stale)" --cases cases.jsonl --jobs 4
    shows ' 8 cases, 4 conforms, 4 violates$'
    run -0 conform --list --cases cases.jsonl --shard 2/4
    [ "${lines[*]}" = 'derived/mine/case-2/sequence-route.initial derived/mine/case-2/sequence-route.changed' ]
}

@test "conform reads the decisions and timelines that cases prints" {
    local suite
    for suite in --no-derived --timelines; do
        "$SSBROUTE" cases "$suite" --filter '*forward*' >cases.jsonl
        conform "$suite" --no-derived --filter '*forward*' --impl "'$SSBROUTE' serve --sample 1" --report tap=built-in.tap
        conform "$suite" --cases cases.jsonl --impl "'$SSBROUTE' serve --sample 1" --report tap=read.tap
        diff built-in.tap read.tap
    done
    run -2 conform --list --cases cases.jsonl
    shows 'add --timelines'
}

@test "a file of another command is named" {
    echo '{"readings": {}}' >profile.json
    run -2 conform --list --cases profile.json
    shows 'conform --profile'
    run -2 conform --impl "$drops" --no-derived --known profile.json
    shows 'conform --profile'
    run -2 "$SSBROUTE" report merge profile.json
    shows 'conform --profile'
    run -2 conform --impl "$drops" --no-derived --profile "$root/docs/guide/failover.json"
    shows 'ssbroute simulate'
}

@test "conform, its reports and fuzz name the route that the router used" {
    local mistake='That is the address of [^ ]+, but it expired .*EXPIRY-1' ignoring="$router --deviate expiry-ignored"
    run -1 conform --filter rules/expiry/outgoing-earlier-today --impl "$ignoring" --report html=report.html --report json=report.json
    shows "$mistake"
    grep -qE "$mistake" report.html
    run -1 "$SSBROUTE" report merge report.json
    shows "$mistake"
    run -1 "$SSBROUTE" fuzz --seed 1 --cases 200 --impl "$ignoring"
    shows "$mistake"
}

@test "only an unfiltered run suggests starting with the examples" {
    run -1 conform --no-derived --impl "$router --deviate match-2-left-out"
    shows 'examples fail. Start with --transcribed'
    run -1 conform --filter 'examples/2-*' --impl "$router --deviate match-2-left-out"
    shows 'examples fails?.$'
}

@test "a failure that no reading permits comes first, also in HTML, after a merge and among known failures" {
    { case_line mine/instant "$(expiring)" "$delay" && case_line mine/past "$(route b Other), $(expired a)" "$delay"; } >cases.jsonl
    local arguments=(--cases cases.jsonl --profile preferred --impl "$router --deviate expiry-ignored")
    run -1 conform "${arguments[@]}" --report html=report.html
    shows '^Smallest failing scenario, reduced from mine/past:$'
    [ "$(listed)" = 'mine/past mine/instant' ]
    [ "$(listed_in_html report.html)" = 'mine/past mine/instant' ]

    run -1 conform "${arguments[@]}" --shard 1/2 --report json=1.json
    run -1 conform "${arguments[@]}" --shard 2/2 --report json=2.json
    run -1 "$SSBROUTE" report merge 1.json 2.json
    shows '^Smallest failing scenario, from mine/past:$'
    [ "$(listed)" = 'mine/past mine/instant' ]

    run -0 conform "${arguments[@]}" --update-known known.txt
    [ "$(listed)" = 'mine/past mine/instant' ]
    echo 'violates mine/past' >known.txt
    run -1 conform "${arguments[@]}" --known known.txt --report html=report.html
    [ "$(listed)" = 'mine/instant mine/past' ]
    [ "$(listed_in_html report.html)" = 'mine/instant mine/past' ]
    check_report report 1.json
}

@test "a failure that no reading permits comes before one that contradicts the other answers" {
    {
        case_line mine/minority "$(expiring)" "$delay"
        case_line mine/past "$(route b Other), $(expired a)" "$delay"
        case_line mine/majority "$(route c Stock 2026-01-01T00:00:00Z)" "$delay"
    } >cases.jsonl
    # It ignores the lifetime of the route `a`, and is otherwise right.
    local forgetful="sed -u 's|\(TCP://a:4022\",\) *\"lifetime\": *\"[^\"]*\"|\1\"lifetime\":null|' | $router"
    run -1 conform --cases cases.jsonl --impl "$forgetful"
    shows 'this contradicts expiry-instant=expired'
    [ "$(listed)" = 'mine/past mine/minority' ]
}

@test "a derived case is listed if it outranks its original" {
    { case_line mine/case "$(expiring)" "$delay" && case_line derived/mine/case/later "$(expired a)" "$delay"; } >cases.jsonl
    run -1 conform --cases cases.jsonl --profile preferred --impl "$router --deviate expiry-ignored"
    [ "$(listed)" = 'derived/mine/case/later mine/case' ]
}

@test "an incomplete set comes before a violation that a reading permits" {
    {
        case_line mine/instant "$(expiring)" "$delay"
        case_line mine/two "$(route a Stock), $(route b Stock)" "$(sent_to a), $(sent_to b)"
    } >cases.jsonl
    run -1 conform --cases cases.jsonl --profile preferred --impl "$(always "{\"permitted\": [$(sent_to a)]}")" --report html=report.html
    [ "$(listed)" = 'mine/two mine/instant' ]
    [ "$(listed_in_html report.html)" = 'mine/two mine/instant' ]
}

@test "of several replies to a case, the one that no reading permits is shown" {
    case_line mine/instant "$(expiring)" "$delay" >cases.jsonl
    local first second
    for first in a b; do
        second=$(tr ab ba <<<"$first")
        run -1 conform --cases cases.jsonl --profile preferred --repeat 2 --report tap=- \
            --impl "$(alternating 2 "$(always "{\"outcome\": $(sent_to "$first")}")" "$(always "{\"outcome\": $(sent_to "$second")}")")"
        shows 'got send to TCP://b:4022.*no reading'
    done
}

@test "reduction keeps a failure that no reading permits" {
    local pick
    # The router picks the route that expired long ago. Without it, the failure is a matter of a reading.
    case_line mine/both "$(expired A0), $(expiring)" "$delay" >first.jsonl
    case_line mine/both "$(expiring), $(expired b)" "$delay" >last.jsonl
    for pick in first last; do
        run -1 conform --cases "$pick.jsonl" --profile preferred --impl "$router --deviate expiry-ignored --pick $pick"
        shows '^Smallest failing scenario, reduced from'
        shows_not 'permitted only under'
    done
}

@test "a timeline that no reading permits comes first, and so does its rule" {
    local broker="python3 ${root@Q}/conformance/implementations/python/broker.py"
    run -1 conform --timelines --profile preferred --filter 'timelines/both-claim*' --filter '*/restarts/delayed-messages-survive' \
        --impl "$broker --reading both-claim=neither --deviate queue-lost-at-restart"
    shows 'permitted only under both-claim=neither'
    [[ $(listed) == timelines/restarts/* ]]
    shows '^Smallest failing timeline, reduced from timelines/restarts/'
    [[ $(grep -m 1 'failing cases break' <<<"$output") == DELAY-1* ]]
}

@test "--exhaustive lists a failure that no reading permits first" {
    run -1 conform --exhaustive --every 1000 --profile preferred --impl "$router --reading forwarding-inactive=delay --deviate choose-1-left-out"
    [[ ${lines[1]} == *'no reading of the specification permits it'* ]]
}

@test "fuzz does not shrink a failure into one that a reading permits" {
    local seed
    # With these seeds, the router also fails a simpler scenario, but only by the reading no-match-incoming.
    for seed in 3 5; do
        run -1 "$SSBROUTE" fuzz --seed "$seed" --first --profile preferred --impl "$router --deviate expiry-ignored"
        shows 'no reading of the specification permits it'
    done
}

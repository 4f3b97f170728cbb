#!/usr/bin/env bats
# `cases` and `conform --results`. No server produced synthetic-results.txt.
load ../../tests/conform

results=$BATS_TEST_DIRNAME/synthetic-results.txt

@test "cases prints decisions or timelines, one per line" {
    "$SSBROUTE" cases >scenario.jsonl
    "$SSBROUTE" cases --timelines >timeline.jsonl
    ids='import json, sys; print(*(c["id"] for c in map(json.loads, sys.stdin) if c[sys.argv[1]] and c["permitted"]), sep="\n")'
    diff <(python3 -c "$ids" scenario <scenario.jsonl) <(conform --list | grep -v ^deduplication/)
    diff <(python3 -c "$ids" timeline <timeline.jsonl) <(conform --list --timelines --no-derived)
}

@test "the script states what is expected and why a case is skipped" {
    run -0 "$SSBROUTE" cases --format tsql --filter 'readings/*'
    shows '^-- Expected: delay \('
    shows '^-- Or, if absent-service-outgoing is drop: drop$'
    shows '^-- Skipped readings/identical-routes/outgoing-third-route: .*DEFINE-3'
    shows '^-- Skipped readings/expired-route-existing-conversation/'
    shows "^PRINT 'Case 1 of [0-9]+: readings/"
    shows "^PRINT 'Case ([0-9]+) of \\1: readings/"
    shows_not 'CREATE ENDPOINT'
    run -0 "$SSBROUTE" cases --format tsql --filter 'readings/*' --instance-wide
    shows 'CREATE ENDPOINT'
    run -0 "$SSBROUTE" cases --format tsql --cleanup
    shows 'DROP DATABASE ssbroute_case_Sales'
    shows_not 'CREATE DATABASE'
}

@test "only an instance-wide script needs the view of Service Broker endpoints" {
    view=sys.service_broker_endpoints
    "$SSBROUTE" cases --format tsql --filter 'examples/*' | grep -F $view >uses
    [ "$(wc -l <uses)" -eq 2 ]
    [[ $(<uses) == *"IF OBJECT_ID('$view') IS NOT NULL"*"EXEC sys.sp_executesql N'"*"$view);'," ]]
    run -0 "$SSBROUTE" cases --format tsql --cleanup
    shows_not $view
}

@test "the script omits a slash after the port, unless the case compares both spellings" {
    run -0 "$SSBROUTE" cases --format tsql --filter 'examples/2-*'
    shows "ADDRESS = ''TCP://host2[^']*:4022''"
    shows_not ":4022/''"
    run -0 "$SSBROUTE" cases --format tsql --filter 'choices/identical-routes/outgoing-slash-after-the-port-valid-routes'
    shows ":4022/''"
    shows ":4022''"
}

@test "a case with an address without a port is skipped" {
    run -0 "$SSBROUTE" cases --format tsql --filter 'choices/identical-routes/*'
    shows '^-- Skipped .*: an address has no port'
    shows_not "ADDRESS = ''TCP://[^:']*''"
}

@test "conflicting options are rejected" {
    run -2 "$SSBROUTE" cases --filter 'nothing/*'
    run -2 "$SSBROUTE" cases --cleanup
    run -2 "$SSBROUTE" cases --instance-wide
    run -2 "$SSBROUTE" cases --format tsql --timelines
    for option in --timelines --errors --laws --exhaustive --impl=true --repeat=2; do
        run -2 conform --results "$results" "$option"
    done
}

@test "results get verdicts, readings and reports" {
    run -0 conform --results "$results" --report json=report.json --report html=report.html
    shows '^Synthetic results for SQL Server 0.0: .* 2 conforms'
    shows 'absent-service-outgoing: delay'
    shows 'not observed: sent, but the address is unknown'
    run -0 "$SSBROUTE" report merge report.json
    shows '^Synthetic results'
    run -1 conform --results "$results" --strict
    run -0 conform --results "$results" --update-known known.txt
    run -0 conform --results "$results" --known known.txt --strict
}

@test "results end with the answers that differ, and the recipe turns them into a profile" {
    run -0 conform --results "$results"
    shows '^No inferred answer differs'
    sed 's/"transmission_queue":.*could not be found."}\]/"transmission_queue":[]/
        s/broker_message_classify.*"Delayed"}\]/broker_message_undeliverable","fields":[]/' "$results" >results.txt
    run -0 conform --results results.txt
    [[ ${lines[-2]} == '  absent-service-outgoing=drop (preferred: delay)' && ${lines[-1]} == *'From a run to a profile'* ]]
    echo '{"readings": {"absent-service-outgoing": "drop"}}' >profile.json
    run -0 conform --results results.txt --profile profile.json
    shows_not contested
    run -1 conform --results "$results" --profile profile.json
}

@test "a wrong outcome fails" {
    sed 's/"Delayed"/"Remote"/; s/The target service name could not be found.//' "$results" >wrong.txt
    run -1 conform --results wrong.txt
    shows '^violates readings/absent-service-outgoing/outgoing-service-absent'
}

@test "a run with no observed outcome fails" {
    sed 's/"fingerprint":"/&0/' "$results" >stale.txt
    run -1 conform --results stale.txt
    shows 'the case has changed since the run'
    shows 'the results settle 0 of'
}

@test "an unknown next hop is a violation" {
    sed 's/"text":"Remote"}/&,{"name":"next_hop_address","value":"TCP:\/\/stranger.example:1"}/' "$results" >wrong.txt
    run -1 conform --results wrong.txt
    [ "$(grep -c '^violates examples/' <<<"$output")" -eq 2 ]
    shows 'TCP://stranger.example:1 \(no route has this address\)'
}

@test "recorded derived cases are not silently ignored" {
    sed 's|"id":"examples\\/5-[^"]*|&\\/decoy|; s|"id":"examples\\/5-|"id":"derived\\/examples\\/5-|' "$results" >derived.txt
    run -1 conform --results derived.txt
    shows 'add --derived'
}

@test "an interrupted run reports its finished cases and fails" {
    head -n 20 "$results" >cut.txt
    printf 'Msg 3702, Level 16, State 4\nCannot drop database.\n' >>cut.txt
    run -1 conform --results cut.txt
    shows ': 2 cases, 2 conforms'
    shows 'the run was interrupted.*--cleanup.*Cannot drop database'
    printf '%s' "$(sed '$s/1$//' "$results")" >cut.txt
    run -1 conform --results cut.txt
    shows ': 3 cases, 2 conforms'
}

@test "a file that is truncated or lacks any line never passes" {
    grep '^ssbroute' "$results" >whole.txt
    for line in $(seq "$(wc -l <whole.txt)"); do
        head -n "$((line - 1))" whole.txt >cut.txt
        sed "${line}d" whole.txt >gap.txt
        for file in cut.txt gap.txt; do
            run conform --results "$file" --cases "$BATS_TEST_DIRNAME/../../../golden/readings/absent-service-outgoing.json"
            [ "$status" -ne 0 ]
            shows "^ssbroute: $file: |the run was interrupted"
        done
    done
}

@test "other unusable files are explained" {
    printf 'Msg 50000, Level 16, State 1, Server TEST, Line 9\nNothing was changed.\n' >refused.txt
    run -2 conform --results refused.txt
    shows 'did not start. The server reported: Nothing was changed'
    cat "$results" "$results" >twice.txt
    run -2 conform --results twice.txt
    shows 'more than one run'
    { head -n 11 "$results"; head -n 4 "$results"; } >restarted.txt
    run -2 conform --results restarted.txt
    shows 'more than one run'
    sed 's/"is_initiator":true/"is_initiator":"yes"/' "$results" >edited.txt
    run -2 conform --results edited.txt
    shows '"is_initiator" has the wrong type'
}

@test "UTF-16 output with CRLF gives the same result" {
    sed 's/$/ \r/' "$results" | iconv -t UTF-16 >windows.txt
    run -0 conform --results windows.txt
    [ "$output" = "$(conform --results "$results")" ]
}

@test "output in another code page is refused only if that damages a name" {
    { printf 'Ge\xE4nderter Datenbankkontext\n'; cat "$results"; } >message.txt
    [ "$(conform --results message.txt)" = "$(conform --results "$results")" ]
    sed 's/ssbroute_case_Adv/ssbroute_case_\xC4dv/' "$results" >name.txt
    run -2 conform --results name.txt
    shows 'save the file as UTF-8'
}

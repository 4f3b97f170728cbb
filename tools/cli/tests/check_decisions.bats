#!/usr/bin/env bats
# Judging outcomes with check-decisions and serve, and the profiles that they share with other commands.

load commands

root=$BATS_TEST_DIRNAME/../../..
drop='{"outcome": "drop"}'
delay='{"outcome": "delay"}'

# record SCENARIO-FILE OUTCOME [MEMBERS]: one line of a log.
record() { printf '{%s"scenario": %s, "outcome": %s}\n' "${3:+$3, }" "$(tr '\n' ' ' <"$1")" "$2"; }

@test "any permitted outcome passes, in any spelling and with extra members" {
    {
        record send.json '{"outcome": "send", "address": "tcp://HOST2.example:4022/", "mirror_address": null}'
        record either.json '{"outcome": "deliver", "database": "B"}' '"id": null, "level": "info"'
    } >log
    sed 's/$/\r/' log | iconv -t UTF-16 >wide
    prints "4 records: 4 passed (0 tolerated), 0 failed (0 contested), 0 invalid" ssbroute check-decisions wide - <log
}

@test "a failure shows its line, id, steps and convention" {
    sed '1s/{/{"now": "2026-05-01T10:00:00.000001Z", /' send.json >precise.json
    { record absent.json "$drop"; echo; record precise.json "$drop" '"id": "order-9"'; } >log
    run -1 ssbroute check-decisions log
    contains 'log: line 3, id "order-9": not permitted' time-precision MATCH-2 "1 passed" "1 failed"
    [[ $output != *depends* ]]
}

@test "a failure starts from the router's address, in a log and in serve" {
    record send.json '{"outcome": "send", "address": "TCP://host2.example:4022", "mirror_address": ""}' '"id": 1' >log
    run -1 ssbroute check-decisions log
    [[ $output == *"mirror_address ''"*"That is the address of"*"no mirror address"*"Expected steps"* ]]
    run -0 ssbroute serve <log
    contains "That is the address of"
}

@test "contested records are counted by reading, and hide no other failure" {
    { yes "$(record absent.json "$delay")" | head -n 120; record send.json "$drop" '"id": "last"'; } >log
    run -1 ssbroute check-decisions log
    [[ $output == *'id "last": not permitted'*"Expected steps"* && $output != *declares* ]]
    contains "120 contested records would pass with --reading absent-service-incoming=delay" "121 failed (120 contested)"
}

@test "no reading is advised under which a passing record fails, before or after the failure" {
    { record absent.json "$drop"; record absent.json "$delay"; } >log
    tac log >reversed
    for file in log reversed; do
        run -1 ssbroute check-decisions $file
        [[ $output != *'would pass'* ]]
        contains "1 contested record needs a reading under which other records may fail"
    done
}

@test "an earlier passing record limits the advice, from another file, standard input or a pipe" {
    record absent.json "$drop" >passing
    record absent.json "$delay" >contested
    run -1 ssbroute check-decisions contested
    contains "1 contested record would pass with"
    for first in passing - <(cat passing); do
        run -1 ssbroute check-decisions "$first" contested <passing
        contains "1 contested record needs a reading under which other records may fail" "1 passed"
    done
}

@test "no reading is advised if a log is truncated during the run" {
    record send.json '{"outcome": "send", "address": "TCP://host2.example:4022"}' >log
    record absent.json "$delay" >contested
    run -1 ssbroute check-decisions log contested
    contains "1 contested record would pass with"
    # Opening the pipe waits until the program has read the log.
    mkfifo pipe
    { : >log; cat contested; } >pipe 3>&- &
    run -1 ssbroute check-decisions log pipe
    contains "1 contested record needs a reading under which other records may fail" "1 passed"
}

@test "the advice is the reading under which the whole log passes" {
    echo '{"message": {"origin_database": "A", "to_service_name": "S"}, "instance": {"addresses": ["TCP://own:1"], "databases": [
        {"name": "msdb"}, {"name": "B", "services": ["S"]}, {"name": "A", "routes": [{"name": "R", "remote_service_name": "S",
         "address": "TCP://own:1", "broker_instance": "11111111-2222-4333-8444-555555555555"}]}]}}' >loop.json
    { record loop.json "$delay"; record absent.json "$drop"; } >log
    run -1 ssbroute check-decisions log
    [[ ${lines[-2]} == '1 contested record would pass with '* ]]
    read -ra advice <<<"${lines[-2]#*with }"
    run -0 ssbroute check-decisions "${advice[@]}" log
}

@test "the scenario for decide is whole, or replaced by its line number" {
    record send.json "$drop" >log
    ssbroute check-decisions log | grep '"databases"' >offered.json
    prints "$sent" ssbroute decide --json offered.json
    sed "s/\"databases\": *\[/&$(printf '{"name": "Branch%d"}, ' {1..200})/" log >long
    run -1 ssbroute check-decisions long
    [[ $output == *"too long to show"*"line 1"* && $output != *'"databases"'* ]]
}

@test "each kind of zero value gets one note, even if every record passes" {
    echo '{"now": "2026-01-01T00:00:00Z", "message": {"to_service_name": "S"}, "instance": {"databases": [{"name": "msdb", "routes": [
        {"name": "R", "address": "LOCAL", "mirror_address": "", "lifetime": "0001-01-01T00:00:00",
         "broker_instance": "00000000-0000-0000-0000-000000000000"}]}]}}' >zero.json
    { record absent.json "$drop" '"logger": ""'; record zero.json "$delay"; record zero.json "$delay"; } >log
    run -0 --separate-stderr ssbroute check-decisions --json log
    [ "$(wc -l <<<"$stderr")" -eq 3 ]
    for note in "mirror_address is an empty string" "lifetime is a time in the year 1" "broker_instance is the zero GUID"; do
        [[ $stderr == *"log: line 2: note: /scenario/instance/databases/0/routes/0/$note"* ]]
    done
}

@test "the note about a zero value escapes its JSON pointer" {
    record absent.json '{"outcome": "drop", "a/b~c": ""}' >log
    run --separate-stderr ssbroute check-decisions log
    [[ $stderr == *"note: /outcome/a~1b~0c is an empty string"* ]]
}

@test "indented JSON and gzip get one message, and later records are still judged" {
    record absent.json "$drop" >log
    python3 -m json.tool log >indented
    run -1 --separate-stderr ssbroute check-decisions - < <(cat indented log indented log; echo '{"id": 9, "scen')
    [[ $stderr == *"one record per line"* && $stderr != *$'\n'* ]]
    [ "${#lines[@]}" -eq 2 ]
    contains "id 9: invalid" "3 records: 2 passed" "1 invalid; $((2 * $(wc -l <indented))) lines skipped"
    run -1 --separate-stderr ssbroute check-decisions indented
    [[ -z $output && $stderr == *"one record per line"* ]]
    { cat log; seq 1000; } | gzip >packed
    run -1 --separate-stderr ssbroute check-decisions packed
    [[ -z $output && $stderr == *gzip* && $stderr != *$'\n'* ]]
}

@test "a tolerated drop passes unless --optional is given" {
    sed 's|"LOCAL"|"TCP://me:4022"|; s|"databases"|"addresses": ["TCP://me:4022"], "is_message_forwarding_enabled": true, &|' absent.json >loop.json
    record loop.json "$drop" '"id": 1' >log
    run -0 ssbroute check-decisions log
    contains "1 passed (1 tolerated)"
    run -1 ssbroute check-decisions --optional log
    run -0 ssbroute serve <log
    contains '"passed":true,"verdict":"tolerated"'
    run -0 ssbroute serve --optional <log
    contains '"passed":false' '"explanation":"expected forward'
}

@test "a contested outcome needs its reading, and --reading overrides the profile" {
    record absent.json "$delay" >log
    echo '{"readings": {"absent-service-incoming": "delay", "both-claim": "neither"}}' >profile.json
    run -1 ssbroute check-decisions log
    contains "absent-service-incoming=delay" "1 failed (1 contested)"
    run -0 ssbroute check-decisions --profile profile.json --reading expiry-instant=live log
    run -1 ssbroute check-decisions --reading absent-service-incoming=drop --profile profile.json log
    refused "none.json: cannot open" ssbroute check-decisions --profile none.json log
    refused "standard input: can be read only once" ssbroute serve --profile - <profile.json
}

@test "every command with --reading takes --profile, and decide accepts every reading" {
    for command in $(ssbroute --help | sed -n 's/^  \([a-z][a-z-]*\)  .*/\1/p'); do
        run -0 ssbroute help "$command"
        [[ $output != *"--reading ID"* ]] || contains "--profile FILE"
    done
    for profile in "$root"/spec/profiles/*.json; do
        prints "$sent" ssbroute decide --json --profile "$profile" --reading both-claim=neither send.json
    done
}

@test "invalid lines fail the run but do not stop it" {
    { record send.json null; echo '{"scenario": {}}'; echo '{"id": 3, "scen'; echo '[]'; record absent.json "$drop"; } >log
    run -1 ssbroute check-decisions log
    contains "line 1: invalid: /outcome" "line 2: invalid" "line 3, id 3: invalid: column" "line 4: invalid" "1 passed" "4 invalid"
}

@test "a record beyond --ways does not pass" {
    record either.json '{"outcome": "deliver", "database": "B"}' >log
    run -1 ssbroute check-decisions --ways 1 log
    contains "limit 'ways'" "0 passed"
}

@test "an empty, unreadable or foreign file fails even beside a correct log" {
    record absent.json "$drop" >log
    echo >empty
    run -1 ssbroute check-decisions log empty
    contains "empty: no decisions"
    run -2 ssbroute check-decisions missing . log
    contains "missing: cannot open" ".: could not be read" "1 passed"
    run -1 ssbroute check-decisions log send.json
    contains "ssbroute decide"
}

@test "text output is bounded, and JSON has every verdict" {
    yes "$(record send.json "$drop")" | head -n 120 >log
    run -1 ssbroute check-decisions log
    [ "$(grep -c '^log: line' <<<"$output")" -eq 100 ]
    [ "$(grep -c 'Expected steps' <<<"$output")" -eq 5 ]
    contains "120 failed"
    run -1 ssbroute check-decisions --json log
    [ "$(grep -c '"explanation"' <<<"$output")" -eq 120 ]
}

@test "other commands name check-decisions on standard error" {
    record send.json "$drop" >plain
    record send.json "$drop" '"id": 1' >numbered
    iconv -t UTF-16 plain >wide
    cp plain huge
    truncate -s 300M huge
    run -0 --separate-stderr ssbroute decide --json numbered
    [ "$output" = "$sent" ]
    [[ $stderr == *check-decisions* ]]
    for file in plain wide huge -; do
        for command in decide check-history "conform --impl false --cases"; do
            read -ra words <<<"$command"
            run -2 --separate-stderr ssbroute "${words[@]}" "$file" <plain
            [ -z "$output" ]
            [[ $stderr == *check-decisions* ]]
        done
    done
}

@test "--profile selects a built-in profile by name, unless a file has that name" {
    local name
    for name in preferred literal reported; do
        run ssbroute conform --cases group.json --impl "${SSBROUTE@Q} serve --profile $name" --profile "$name" --report json=report.json
        [ "$status" -eq 0 ]
        python3 -c 'import json, sys
default, named = (json.load(open(path))["readings"] for path in sys.argv[1:])
assert json.load(open("report.json"))["declared"] == default | named' "$BATS_TEST_DIRNAME"/../../../spec/profiles/{default,"$name"}.json
    done
    mkdir reported
    run -0 ssbroute fuzz --seed 1 --cases 1 --impl "${SSBROUTE@Q} serve --profile reported" --profile reported
    echo '{"readings": {"absent-service-incoming": "delay"}}' >preferred
    run -0 ssbroute decide --json --profile preferred absent.json
    contains '"permitted":[{"outcome":"delay"}]'
    echo damaged >literal
    refused 'literal: ' ssbroute decide --profile literal absent.json
    run -2 ssbroute decide --profile literl absent.json
    contains 'preferred, literal and reported'
}

@test "the summary counts the failures that conform would excuse" {
    local format='{"scenario": {"instance": {"databases": [{"name": "msdb", "routes": [{"name": "R", "address": "ADDRESS"}]}]},'
    format+='"message": {"to_service_name": "S"}}, "outcome": {"outcome": "deliver", "database": "msdb"}}'
    echo "${format/ADDRESS/LOCAL}" >log.jsonl
    run -1 ssbroute check-decisions log.jsonl
    [[ $output != *excuses* ]]
    echo "${format/ADDRESS/local}" >>log.jsonl
    run -1 ssbroute check-decisions log.jsonl
    [[ ${lines[-2]} == "1 failed record falls under a convention"*excuses* && ${lines[-1]} == *"2 failed"* ]]
}

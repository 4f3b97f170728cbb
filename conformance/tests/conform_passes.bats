#!/usr/bin/env bats
# A pass names the contested answers and the wrong cases that it depends on.

load conform

line_above_passed() {
    [ "${lines[-1]}" = passed ] && echo "${lines[-2]}"
}

@test "contested answers are counted above the result, in the HTML report and after merging" {
    local swapped=(--transcribed --impl "$router --reading absent-service-incoming=delay") count caveat
    count=$("$SSBROUTE" cases --transcribed | grep -c '"absent-service-incoming"')
    run -0 conform "${swapped[@]}" --report html=report.html --report json=report.json
    caveat=$(line_above_passed)
    [[ $caveat == *" $count contested answers"*"--profile preferred"*" $count answers contradict Microsoft"* ]]
    grep -A1 '<h1>' report.html | grep -q "$count contested answers.*$count answers contradict"
    run -0 "$SSBROUTE" report merge report.json
    [ "$(line_above_passed)" = "$caveat" ]
    run -1 conform "${swapped[@]}" --profile preferred
    shows ", $count violates"
    shows_not 'This pass'

    echo '{"readings": {"expiry-instant": "expired"}}' >profile.json
    run -0 conform "${swapped[@]}" --profile profile.json
    [[ $(line_above_passed) == *"the profile leaves open"* ]]
    shows_not --profile
}

@test "a drop in example 1 is contested, but does not contradict Microsoft" {
    run -0 conform --transcribed --filter '*/1-*/outgoing-service-absent' --impl "$drops"
    [[ $(line_above_passed) == *" 1 contested answer,"* ]]
    shows_not contradict
}

@test "a contested answer to an optional case counts only with --optional" {
    local cases=(--filter readings/identifier-only-route --impl "$router --reading identifier-only-route=last-resort")
    run -0 conform "${cases[@]}"
    shows '[0-9] contested'
    shows_not 'This pass'
    run -0 conform "${cases[@]}" --optional
    shows 'This pass'
}

@test "timelines and the exhaustive scope qualify their pass too" {
    run -0 conform --timelines --filter '*/unroutable-forward/*' --impl "${SSBROUTE@Q} serve --reading unroutable-forward=error"
    [[ $(line_above_passed) == *"--profile preferred"* ]]
    run -0 conform --exhaustive --every 2000 --impl "$router --reading absent-service-incoming=delay"
    [[ $(line_above_passed) == *"--profile preferred"* ]]
}

@test "the examples do not all pass if a contested answer contradicts one" {
    run -1 conform --no-derived --impl "$router --reading absent-service-incoming=delay --deviate expiry-ignored"
    shows 'contested answer that contradicts the example'
    shows_not 'all pass|This pass'
}

@test "the case in the help is right, and wrong copies of it get one warning" {
    conform --help | sed -n '/"id": "mine/,/^$/p' >mine.json
    run -0 conform --cases mine.json --strict --impl "$router"
    shows ': 1 case, 1 conforms$'
    shows_not 'warning|This pass'
    for name in first second; do sed "s/delay/drop/; s/no-route/$name/" mine.json; done >wrong.json
    run -0 conform --cases wrong.json --impl "$drops"
    shows '^warning: 2 cases .*oracle.* mine/first$'
    run -1 conform --cases wrong.json --impl "$router"
    shows_not '\(\)'
    run -0 conform --cases wrong.json --impl "$drops" --impl "$drops"
    [ "$(grep -c oracle <<<"$output")" -eq 1 ]
}

@test "exported cases, and a case that follows another reading, get no warning" {
    "$SSBROUTE" cases --no-derived | python3 -m json.tool --json-lines >cases.json
    run -0 conform --cases cases.json --strict --impl "${SSBROUTE@Q} serve"
    shows_not warning
    one_case '[{"outcome": "delay"}]' '[]'
    run -0 conform --cases corpus --impl "$router --reading absent-service-incoming=delay"
    shows_not warning
}

@test "a timeline gets the warning only if the rules forbid one of its histories" {
    "$SSBROUTE" cases --timelines >all.jsonl
    run -0 conform --timelines --cases all.jsonl --impl "${SSBROUTE@Q} serve"
    shows_not warning
    grep early-message-is-held-back all.jsonl | head -1 | sed 's/"permitted":\[/&[],/' >wrong.jsonl
    run conform --timelines --cases wrong.jsonl --impl "${SSBROUTE@Q} serve"
    shows '^warning: 1 case .*oracle'
}

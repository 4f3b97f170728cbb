#!/usr/bin/env bats
# A pass ends with its caveats.

load conform

# For the case in the help, so that the reading absent-service-outgoing decides it.
with_local_route='s/{"name": "Sales"}/{"name": "Sales", "routes": [{"name": "Here", "address": "LOCAL"}]}/'

line_above_passed() {
    [ "${lines[-1]}" = passed ] && echo "${lines[-2]}"
}

@test "contested answers are counted above the result, in the HTML report and after merging" {
    local other=(--filter 'readings/*' --impl "$router --reading expiry-instant=live") count caveat
    run -1 conform "${other[@]}" --profile preferred
    [[ $output =~ ([0-9]+)\ violates ]]
    count=${BASH_REMATCH[1]}
    shows_not 'This pass'
    run -0 conform "${other[@]}" --report html=report.html --report json=report.json
    caveat=$(line_above_passed)
    [[ $caveat == *" $count contested answers"*"the profile leaves open"* ]]
    grep -A1 '<h1>' report.html | grep -q "$count contested answers"
    run -0 "$SSBROUTE" report merge report.json
    [ "$(line_above_passed)" = "$caveat" ]
}

@test "a contested answer to an optional case counts only with --optional" {
    local cases=(--filter readings/identifier-only-route --impl "$router --reading identifier-only-route=last-resort")
    run -0 conform "${cases[@]}"
    shows '[0-9] contested'
    shows_not 'This pass'
    run -0 conform "${cases[@]}" --optional
    shows 'This pass'
}

@test "the count of contested answers says how many optional cases it leaves out" {
    local both=(--impl "$router --reading identifier-only-route=last-resort --reading expiry-instant=live") mode words total
    for mode in --no-derived '--exhaustive --every 500'; do
        read -ra words <<<"$mode"
        run -0 conform "${words[@]}" "${both[@]}"
        [[ $output =~ conforms,\ ([0-9]+)\ contested ]]
        total=${BASH_REMATCH[1]}
        [[ $(line_above_passed) =~ ([0-9]+)\ contested.*not\ counting\ ([0-9]+)\ optional ]]
        [ $((BASH_REMATCH[1] + BASH_REMATCH[2])) -eq "$total" ]
        run -0 conform "${words[@]}" "${both[@]}" --optional
        [[ $output =~ conforms,\ ([0-9]+)\ contested ]]
        shows "depends on ${BASH_REMATCH[1]} contested answers,"
    done
}

@test "timelines and the exhaustive scope qualify their pass too" {
    run -0 conform --timelines --filter '*/unroutable-forward/*' --impl "${SSBROUTE@Q} serve --reading unroutable-forward=error"
    [[ $(line_above_passed) == *"contested answer"* ]]
    run -0 conform --exhaustive --every 2000 --impl "$router --reading expiry-instant=live"
    [[ $(line_above_passed) == *"contested answer"* ]]
}

@test "the case in the help is right, and wrong copies of it get one warning" {
    conform --help | sed -n '/"id": "mine/,/^$/p' >mine.json
    run -0 conform --cases mine.json --impl "$router"
    shows ': 1 case, 1 conforms$'
    shows_not 'warning|This pass'
    for name in first second; do sed "s/delay/drop/; s/no-route/$name/" mine.json; done >wrong.json
    run -0 conform --cases wrong.json --impl "$drops"
    shows '^warning: 2 cases .*oracle.* mine/first$'
    [[ $(line_above_passed) == *oracle* ]]
    run -1 conform --cases wrong.json --impl "$router"
    shows_not '\(\)'
    run -0 conform --cases wrong.json --impl "$drops" --impl "$drops"
    [ "$(grep -c 'warning.*oracle' <<<"$output")" -eq 1 ]
    [[ ${lines[-2]} == *oracle* && ${lines[-1]} == "${lines[-2]}" ]]
}

@test "exported cases, and a case that follows another reading, get no warning" {
    "$SSBROUTE" cases --no-derived | python3 -m json.tool --json-lines >cases.json
    run -0 conform --cases cases.json --impl "${SSBROUTE@Q} serve"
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

@test "the warning about identifiers is named above the result, in the HTML report and after merging" {
    local by_rows="python3 ${root@Q}/conformance/implementations/python/variants/invariant_deviations.py --deviate picks-identifier-by-row"
    run -0 conform --deduplication --impl "$by_rows --pick random" --report html=report.html --report json=report.json
    [[ $(line_above_passed) == *permitted*MATCH-3* && ${lines[-3]} == *conforms ]]
    grep -A1 '<h1>' report.html | grep -q MATCH-3
    sed '/^  "caveats"/,/^  \]/d' report.json >older.json
    for report in report.json older.json; do
        run -0 "$SSBROUTE" report merge "$report"
        [[ $(line_above_passed) == *MATCH-3* ]]
    done
}

@test "fixed picks and varying answers each qualify a pass" {
    two_outcomes
    run -0 conform --cases corpus --repeat 2 --impl "$router --pick first"
    [[ $(line_above_passed) == *'never alternate'* && ${lines[-3]} == *conforms ]]
    run -0 conform --no-derived --update-known known.txt --impl "$router --pick random --seed \$\$"
    [[ $(line_above_passed) == *vary* ]]
}

@test "an unclean exit qualifies a pass in every mode" {
    local mode words sampler="${SSBROUTE@Q} serve --sample 1" implementation
    for mode in 'conform --transcribed' 'conform --errors' 'conform --exhaustive --every 20000' 'conform --deduplication' \
        'conform --laws' 'fuzz --cases 5'; do
        read -ra words <<<"$mode"
        implementation=$sampler
        [[ $mode != *laws ]] || implementation="${SSBROUTE@Q} serve"
        run -0 --separate-stderr "$SSBROUTE" "${words[@]}" --impl "$implementation; exit 3"
        [[ ${lines[*]: -2} == *'exit cleanly'* ]]
        run -0 "$SSBROUTE" "${words[@]}" --impl "$implementation"
        shows_not cleanly
    done
    run -1 conform --transcribed --impl "$drops; exit 3"
    shows_not cleanly
}

@test "a comparison ends with the caveats of each pass" {
    pending
    run -0 conform --cases corpus --impl "$router" --impl "$router --reading pending-route-request=delay" --report html=both.html
    [[ ${lines[-1]} == *'=delay: '*'1 contested answer'* && ${lines[-2]} == *conform ]]
    grep -q '1 contested answer' both.html
}

@test "answers that pass only because a profile replaces their outcomes are counted across shards" {
    echo '{"readings": {"absent-service-outgoing": "drop"}}' >profile.json
    conform --help | sed -n '/"id": "mine/,/^$/p' >mine.json
    for name in first second; do sed "$with_local_route; s/no-route/$name/" mine.json; done >pinned.json
    for shard in 1 2; do
        conform --cases mine.json --cases pinned.json --profile profile.json --impl "$router --reading absent-service-outgoing=drop" \
            --shard "$shard/2" --report "json=$shard.json"
    done
    run -0 "$SSBROUTE" report merge 1.json 2.json
    [[ $(line_above_passed) == '2 answers '*profile*mine/first ]]
    check_report report 1.json
}

@test "a profile keeps the outcomes of a case that it does not affect" {
    one_case '[{"outcome": "deliver", "database": "msdb"}]' '[]'
    for profile in preferred literal; do run -1 conform --cases corpus --profile $profile --impl "$drops"; done
}

# ci_caveats COMMAND...: prints the caveats of the command's JUnit report, and then those of its TAP report.
ci_caveats() {
    "$@" --report junit=report.xml --report tap=report.tap >/dev/null || echo failed
    python3 -c 'from xml.etree.ElementTree import parse
for one in parse("report.xml").iterfind(".//property[@name=\"caveat\"]"): print(one.get("value"))'
    sed -n 's/^# caveat: //p' report.tap
}

@test "JUnit and TAP have the terminal's caveats, also after merging" {
    local options=(--profile profile.json --impl "$router --reading absent-service-outgoing=drop") caveats counts
    conform --help | sed -n '/"id": "mine/,/^$/p' >mine.json
    echo '{"readings": {"absent-service-outgoing": "drop"}}' >profile.json
    sed "$with_local_route; s/no-route/<pinned>/" mine.json >pinned.json
    run -0 ci_caveats conform --cases mine.json "${options[@]}"
    [ -z "$output" ]
    counts=$(grep -oE ' tests=.*|^1\.\..*' report.xml report.tap)

    run -0 conform --cases pinned.json "${options[@]}" --report json=report.json
    caveats=$(sed '1,/ 1 conforms$/d; $d' <<<"$output")
    [[ $caveats == *'profile replaces'*'<pinned>' ]]
    run -0 ci_caveats conform --cases pinned.json "${options[@]}"
    [ "$output" = "$caveats"$'\n'"$caveats" ]
    [ "$(grep -oE ' tests=.*|^1\.\..*' report.xml report.tap)" = "$counts" ]
    rm report.xml report.tap
    run -0 ci_caveats "$SSBROUTE" report merge report.json
    [ "$output" = "$caveats"$'\n'"$caveats" ]

    run -0 --separate-stderr ci_caveats conform --transcribed --impl "$drops; exit 3"
    [ "$output" = failed ]
}

@test "JUnit and TAP say that nothing was tested, and a merge goes by its totals" {
    local silent both=(--cases first.json --cases second.json --impl 'bash adapter.sh' --no-strict)
    silent=$(always '{"unsupported": "everything"}')
    run -0 ci_caveats conform --transcribed --impl "$silent" --update-known known.txt
    [[ ${#lines[@]} -eq 2 && ${lines[0]} == *'nothing tested'* && ${lines[1]} == "${lines[0]}" ]]
    run -0 ci_caveats conform --transcribed --no-strict --impl "$silent"
    [ "$output" = failed ]
    grep -q '<failure [^>]*nothing was tested' report.xml
    grep -q "^not ok $(sed -n '2s/1\.\.//p' report.tap) - nothing was tested" report.tap

    # One command for both shards, so that their reports can be merged.
    conform --help | sed -n '/"id": "mine/,/^$/p' >first.json
    sed 's/"id": "mine/"id": "yours/' first.json >second.json
    echo "$silent" >adapter.sh
    for shard in 1 2; do run -1 conform "${both[@]}" --shard "$shard/2" --report "json=$shard.json"; done
    run -1 "$SSBROUTE" report merge 1.json 2.json
    always '{"outcome": {"outcome": "delay"}}' >adapter.sh
    conform "${both[@]}" --shard 1/2 --report json=1.json
    run -0 "$SSBROUTE" report merge 1.json 2.json
}

@test "a profile's own answer is counted unless the case lists it" {
    echo '{"readings": {"absent-service-incoming": "delay"}}' >profile.json
    local delaying=(--cases corpus --profile profile.json --impl "$router --reading absent-service-incoming=delay")
    one_case '[{"outcome": "drop"}]' '[]'
    run -0 conform "${delaying[@]}"
    [[ $(line_above_passed) == '1 answer '*one/absent ]]
    absent
    run -0 conform "${delaying[@]}"
    [[ $(line_above_passed) == *conforms ]]
    "$SSBROUTE" cases --no-derived >cases.jsonl
    run -0 conform --cases cases.jsonl --profile preferred --impl "${SSBROUTE@Q} serve"
    [[ $(line_above_passed) == *conforms ]]
}

@test "a profile that replaces a timeline's histories qualifies the pass" {
    echo '{"readings": {"unroutable-forward": "error"}}' >profile.json
    "$SSBROUTE" cases --timelines --filter '*/early-message-is-held-back' >right.jsonl
    sed 's/"permitted":.*/"permitted":[[]]}/' right.jsonl >wrong.jsonl
    run -0 conform --timelines --cases wrong.jsonl --profile profile.json --impl "${SSBROUTE@Q} serve"
    [[ $(line_above_passed) == *replaces* ]]
    run -0 conform --timelines --cases right.jsonl --profile profile.json --impl "${SSBROUTE@Q} serve"
    shows_not replaces
}

@test "fuzz counts contested answers below its summary" {
    local fuzz=("$SSBROUTE" fuzz --cases 300 --seed 1) delays="$router --reading identified-database-without-service=deliver"
    run -0 "${fuzz[@]}" --impl "$delays"
    [[ ${lines[-2]} == *' 0 answers wrong'* && ${lines[-1]} == *'contested answer'* ]]
    run -1 "${fuzz[@]}" --impl "$delays" --profile preferred --first
    shows_not 'This pass'
    run -0 "${fuzz[@]}" --impl "$router"
    [[ ${lines[-1]} == *' 0 answers wrong'* ]]
}

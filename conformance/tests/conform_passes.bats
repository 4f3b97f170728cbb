#!/usr/bin/env bats
# A pass ends with its caveats.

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

@test "the count of contested answers says how many optional cases it leaves out" {
    local both=(--impl "$router --reading identifier-only-route=last-resort --reading absent-service-incoming=delay") mode words total
    for mode in --no-derived '--exhaustive --every 500'; do
        read -ra words <<<"$mode"
        run -0 conform "${words[@]}" "${both[@]}"
        [[ $output =~ conforms,\ ([0-9]+)\ contested ]]
        total=${BASH_REMATCH[1]}
        [[ $(line_above_passed) =~ ([0-9]+)\ contested.*not\ counting\ ([0-9]+)\ optional ]]
        [ $((BASH_REMATCH[1] + BASH_REMATCH[2])) -eq "$total" ]
        run -0 conform "${words[@]}" "${both[@]}" --optional
        shows "depends on $total contested answers,"
    done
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
    [[ $(line_above_passed) == *oracle* ]]
    run -1 conform --cases wrong.json --impl "$router"
    shows_not '\(\)'
    run -0 conform --cases wrong.json --impl "$drops" --impl "$drops"
    [ "$(grep -c 'warning.*oracle' <<<"$output")" -eq 1 ]
    [[ ${lines[-2]} == *oracle* && ${lines[-1]} == "${lines[-2]}" ]]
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

@test "a raised share is named above the result, in the HTML report and after merging" {
    local by_rows="python3 ${root@Q}/conformance/implementations/python/variants/invariant_deviations.py --deviate no-deduplication"
    run -0 conform --no-derived --profile preferred --impl "$by_rows --pick random" --report html=report.html --report json=report.json
    [[ $(line_above_passed) == *--deduplication* && ${lines[-3]} == *conforms ]]
    grep -A1 '<h1>' report.html | grep -q -- --deduplication
    sed '/^  "caveats"/,/^  \]/d' report.json >older.json
    for report in report.json older.json; do
        run -0 "$SSBROUTE" report merge "$report"
        [[ $(line_above_passed) == *--deduplication* ]]
    done
    run -0 conform --no-derived --profile preferred --impl "$router --pick random"
    [[ $(line_above_passed) == *conforms ]]
}

@test "fixed picks, varying answers and an unused filter each qualify a pass" {
    two_outcomes
    run -0 conform --cases corpus --repeat 2 --impl "$router --pick first"
    [[ $(line_above_passed) == *'never alternate'* && ${lines[-3]} == *conforms ]]
    run -0 conform --no-derived --update-known known.txt --impl "$router --pick random --seed \$\$"
    [[ $(line_above_passed) == *vary* ]]
    run -0 conform --cases corpus --filter two --filter '<typo>' --impl "$router" --report html=report.html
    [[ $(line_above_passed) == *'<typo>'* ]]
    grep -A1 '<h1>' report.html | grep -q '&lt;typo'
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
    absent
    run -0 conform --cases corpus --impl "$router" --impl "$router --reading absent-service-incoming=delay" --report html=both.html
    [[ ${lines[-1]} == *'=delay: '*'1 contested answer'* && ${lines[-2]} == *conform ]]
    grep -q '1 contested answer' both.html
}

@test "answers that pass only because a profile replaces their outcomes are counted across shards" {
    conform --help | sed -n '/"id": "mine/,/^$/p' >mine.json
    for name in first second; do sed "s/delay/drop/; s/no-route/$name/" mine.json; done >pinned.json
    for shard in 1 2; do
        conform --cases mine.json --cases pinned.json --profile preferred --impl "$router" --shard "$shard/2" --report "json=$shard.json"
    done
    run -0 "$SSBROUTE" report merge 1.json 2.json
    [[ $(line_above_passed) == '2 answers '*profile*mine/first ]]
    check_report report 1.json
}

# ci_caveats COMMAND...: prints the caveats of the command's JUnit report, and then those of its TAP report.
ci_caveats() {
    "$@" --report junit=report.xml --report tap=report.tap >/dev/null || echo failed
    python3 -c 'from xml.etree.ElementTree import parse
for one in parse("report.xml").iterfind(".//property[@name=\"caveat\"]"): print(one.get("value"))'
    sed -n 's/^# caveat: //p' report.tap
}

@test "JUnit and TAP have the terminal's caveats, also after merging" {
    local options=(--profile preferred --impl "$router") caveats counts
    conform --help | sed -n '/"id": "mine/,/^$/p' >mine.json
    sed 's/delay/drop/; s/no-route/<pinned>/' mine.json >pinned.json
    run -0 ci_caveats conform --cases mine.json "${options[@]}"
    [ -z "$output" ]
    counts=$(grep -oE ' tests=.*|^1\.\..*' report.xml report.tap)

    run -0 conform --cases pinned.json "${options[@]}" --report json=report.json
    caveats=$(sed '1,/ 1 conforms$/d; $d' <<<"$output")
    [[ $caveats == *oracle*'profile replaces'*'<pinned>' ]]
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
    local silent
    silent=$(always '{"unsupported": "everything"}')
    run -0 ci_caveats conform --transcribed --impl "$silent"
    [[ ${#lines[@]} -eq 2 && ${lines[0]} == *'nothing tested'* && ${lines[1]} == "${lines[0]}" ]]
    run -1 grep '^not ok' report.tap
    run -0 conform --transcribed --impl "$silent" --report json=report.json --report html=report.html
    [ "$(grep -c 'nothing tested' <<<"$output")" -eq 1 ]
    [ "$(grep -o 'nothing tested' report.html | wc -l)" -eq 1 ]
    run -1 grep 'nothing tested' report.json
    run -0 ci_caveats conform --transcribed --strict --impl "$silent"
    [ "$output" = failed ]

    # One command for all shards, so that their reports can be merged.
    echo "$silent" >adapter.sh
    for shard in 1 2; do conform --transcribed --shard "$shard/2" --impl 'bash adapter.sh' --report "json=$shard.json"; done
    run -0 ci_caveats "$SSBROUTE" report merge 1.json 2.json
    [ "$(grep -c 'nothing tested' <<<"$output")" -eq 2 ]
    always '{"outcome": {"outcome": "delay"}}' >adapter.sh
    conform --help | sed -n '/"id": "mine/,/^$/p' >first.json
    sed 's/"id": "mine/"id": "yours/' first.json >second.json
    conform --cases first.json --cases second.json --shard 1/2 --impl 'bash adapter.sh' --report json=1.json
    echo "$silent" >adapter.sh
    run -0 ci_caveats conform --cases first.json --cases second.json --shard 2/2 --impl 'bash adapter.sh' --report json=2.json
    shows 'nothing tested'
    run -0 ci_caveats "$SSBROUTE" report merge 1.json 2.json
    [ -z "$output" ]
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
    "$SSBROUTE" cases >cases.jsonl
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

# two_return_routes MESSAGES: each acknowledgement can take either route, so each message doubles the histories.
two_return_routes() {
    cat >timeline.json <<JSON
{"group": "mine", "source": "a test", "cases": [{"id": "doubling", "title": "Two return routes", "rules": []}],
 "timeline": {"start": "2026-01-01T00:00:00Z",
  "instances": [
   {"name": "a", "instance": {"addresses": ["TCP://a1:1", "TCP://a2:1"], "databases": [{"name": "msdb"},
    {"name": "A", "service_broker_guid": "0a000000-0000-4000-8000-000000000001", "services": ["From"], "routes": [{"name": "Out", "address": "TCP://b:1"}]}]}},
   {"name": "b", "instance": {"addresses": ["TCP://b:1"], "databases": [{"name": "msdb", "routes": [{"name": "In", "address": "LOCAL"}]},
    {"name": "B", "services": ["To"], "routes": [{"name": "One", "address": "TCP://a1:1"}, {"name": "Two", "address": "TCP://a2:1"}]}]}}],
  "conversations": [{"id": "c", "instance": "a", "database": "A", "from_service_name": "From", "to_service_name": "To"}],
  "events": [{"at": "2026-01-01T00:00:00Z", "event": "send", "message": "m", "conversation": "c", "count": $1},
             {"at": "2026-01-01T00:10:00Z", "event": "advance"}]}}
JSON
}

@test "a set of histories that is too large to check qualifies the pass in every format" {
    local broker="python3 ${root@Q}/conformance/implementations/python/broker.py"
    local as_set="$broker | sed -u -E 's/\"history\": ?(\[.*\])/\"histories\": [\1]/'"
    local cases=(--timelines --cases timeline.json --profile preferred)
    two_return_routes 12
    run -0 conform "${cases[@]}" --impl "$as_set" --report json=r.json --report junit=r.xml --report tap=r.tap --report html=r.html
    [[ $(line_above_passed) == *'mine/doubling has too many histories'* ]]
    [ "$(grep -l 'too many histories' r.* | wc -l)" -eq 4 ]
    run -0 "$SSBROUTE" report merge r.json
    [[ $(line_above_passed) == *'too many histories'* ]]
    run -0 conform "${cases[@]}" --impl "$broker"
    shows_not 'too many'
    two_return_routes 3
    run -0 conform "${cases[@]}" --impl "$as_set"
    shows_not 'too many'
}

@test "fuzz counts contested answers below its summary" {
    local fuzz=("$SSBROUTE" fuzz --cases 300 --seed 1) delays="$router --reading absent-service-incoming=delay"
    run -0 "${fuzz[@]}" --impl "$delays"
    [[ ${lines[-2]} == *' 0 answers wrong'* && ${lines[-1]} == *'contested answer'*'--profile preferred'* ]]
    run -1 "${fuzz[@]}" --impl "$delays" --profile preferred --first
    shows_not 'This pass'
    run -0 "${fuzz[@]}" --impl "$router"
    [[ ${lines[-1]} == *' 0 answers wrong'* ]]
}

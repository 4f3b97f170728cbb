#!/usr/bin/env bats
# JUnit and TAP reports lead from a failure to its cause.

load conform

reports=(--report junit=r.xml --report tap=r.tap)

# A router that ignores lifetimes, on the cases about them, and on others so that their rule stands out.
run_with_bug() { conform --impl "$router --deviate expiry-ignored" --filter '*rules/expiry/outgoing-earlier-*' --filter 'examples/2-*' "$@"; }

# Writes the text of each failure in r.xml to failures/NUMBER, and lists their ids in failures/ids.
split_failures() {
    rm -rf failures
    mkdir failures
    python3 - <<'PYTHON'
import pathlib, xml.etree.ElementTree as xml
failed = [(test, one) for test in xml.parse("r.xml").iter("testcase") for one in test if one.tag in ("failure", "error")]
for number, (test, one) in enumerate(failed, 1):
    assert one.text.startswith(one.get("message"))
    assert "ssbroute decide" not in one.get("message") and "Smallest" not in one.get("message")
    pathlib.Path(f"failures/{number}").write_text(one.text + "\n")
pathlib.Path("failures/ids").write_text("".join(f"{test.get('classname')}/{test.get('name')}\n" for test, _ in failed))
PYTHON
}

command_in() { sed -n '/^To explain this case/{n;p}' "$1"; }

# Runs a failure's command as a shell would.
explain() { bash -c "ssbroute() { ${SSBROUTE@Q} \"\$@\"; }; $(command_in "$1")"; }

# The reports have the opening of the terminal's report in $output, once.
has_opening() {
    local opening
    opening=$(sed -n '1,/^Where the failures/p' <<<"$output"; grep -A3 '^Where the failures' <<<"$output" | tail -n 3)
    [[ $opening == 'Smallest failing scenario'*'Expected steps'*'Likely cause:'$'\nEXPIRY-1 '*'Where the failures concentrate'* ]]
    split_failures
    [[ $(<failures/1) == *"$opening" ]]
    [[ $(sed -n 's/^# //p' r.tap) == "$opening"* ]]
    [ "$(cat r.xml r.tap | grep -c 'Smallest failing scenario')" -eq 2 ]
}

@test "the first failing case and the TAP comments have the opening, also after a merge" {
    run -1 run_with_bug "${reports[@]}"
    has_opening
    [ -f failures/2 ]
    for k in 1 2; do run run_with_bug --shard $k/2 --report json=$k.json; done
    run -1 "$SSBROUTE" report merge 2.json 1.json "${reports[@]}"
    has_opening
}

@test "every report counts the failures of a rule, also after a merge" {
    local cases=(--filter 'rules/expiry/*' --filter 'examples/*') failing total line
    for k in 1 2; do run -1 conform "${cases[@]}" --impl "$router --deviate expiry-ignored" --shard $k/2 --report json=$k.json; done
    run -1 "$SSBROUTE" report merge 1.json 2.json "${reports[@]}" --report html=r.html --report json=r.json
    failing=$(grep -c '^not ok' r.tap)
    total=$(comm -12 <(conform --list "${cases[@]}" | sort) <(conform --list --no-derived --filter EXPIRY-1 | sort) | wc -l)
    line="EXPIRY-1: $failing of $total cases fail"
    [ "$(grep -A1 '^Where the failures concentrate' <<<"$output" | tail -n 1)" = "    $line" ]
    [ "$(grep -lF "$line" r.xml r.tap r.html | wc -l)" -eq 3 ]
    python3 -c 'import json; print("{rule}: {failing} of {cases} cases fail".format(**json.load(open("r.json"))["failing_rules"][0]))' | grep -qxF "$line"
    check_report report r.json
}

@test "a report on timelines has the likely cause, and no decide command" {
    local broker="python3 ${root@Q}/conformance/implementations/python/broker.py"
    run -1 conform --timelines --filter 'timelines/*restart*' --impl "$broker --deviate queue-lost-at-restart" "${reports[@]}"
    split_failures
    grep -q '^Likely cause' failures/1
    grep -q '^# Likely cause' r.tap
    run ! grep -q 'ssbroute decide' r.xml
}

@test "the reports have no color codes when the terminal has them" {
    command -v script || skip 'script is not installed'
    local arguments=(conform --impl "$router --deviate expiry-ignored" --filter 'rules/expiry/*' "${reports[@]}")
    run -1 env -u NO_COLOR TERM=xterm SHELL="$BASH" script -qec "${SSBROUTE@Q} ${arguments[*]@Q}" /dev/null </dev/null
    [[ $output == *$'\e[1mEXPIRY-1\e[0m'* ]]
    grep -q '^EXPIRY-1 ' r.xml
    run ! grep -E $'\e|u001b' r.xml r.tap
}

@test "each failing decision has a command that explains it, also after a merge" {
    run -1 run_with_bug --report json=r.json --report junit=direct.xml
    run -1 "$SSBROUTE" report merge r.json --report junit=merged.xml
    for report in direct.xml merged.xml; do
        cp $report r.xml
        split_failures
        local number=0 id
        while read -r id; do
            number=$((number + 1))
            [ "$(command_in failures/$number)" = "ssbroute decide --explain --case $id" ]
        done <failures/ids
        id=$(tail -n 1 failures/ids)
        [[ $id == derived/* ]]
        run -0 explain failures/$number
        [[ $output == *"$id"* ]]
    done
}

@test "every command has the declared answers that are not preferred, also after a merge" {
    local id=readings/absent-service-incoming/ command
    echo '{"readings": {"absent-service-incoming": "delay", "expiry-instant": "expired"}}' >mine.json
    run -1 conform --no-derived --filter "$id*" --profile mine.json --impl "$drops" --report json=r.json "${reports[@]}"
    echo "$output" >terminal
    rm mine.json
    run -1 "$SSBROUTE" report merge r.json --report junit=merged.xml
    for file in terminal r.xml r.tap merged.xml; do
        command=$(grep -m 1 -o 'ssbroute decide [^<]*' $file | head -n 1)
        [[ $command =~ ^"ssbroute decide --explain --case $id"[a-z-]+' --reading absent-service-incoming=delay'$ ]]
    done
    split_failures
    run -0 explain failures/1
    shows '^  delay'
    shows_not '^  drop'
}

# inconsistent_router USUAL OUTCOME...: messages for S get these outcomes in turn, and all others get the usual one.
inconsistent_router() {
    cat >inconsistent.py <<'PYTHON'
import itertools, json, sys
for_s = itertools.cycle(sys.argv[2:])
for line in sys.stdin:
    request = json.loads(line)
    if "protocol" in request:
        reply = {"protocol": 1, "implementation": "inconsistent", "version": "1"}
    elif "scenario" not in request:
        reply = {"id": request.get("id"), "error": "no request"}
    else:
        service = request["scenario"]["message"]["to_service_name"]
        reply = {"id": request["id"], "outcome": {"outcome": next(for_s) if service == "S" else sys.argv[1]}}
    print(json.dumps(reply), flush=True)
PYTHON
    echo "python3 inconsistent.py $*"
}

# A corpus of three messages for the missing services S, t and u.
three_absent() {
    pending
    for name in t u; do sed "s/\"S\"/\"$name\"/; s/\"one\"/\"$name\"/" corpus/one.json >corpus/$name.json; done
}

@test "an answer that only contradicts the other answers is not named as the expected one" {
    three_absent
    run -1 conform --cases corpus --impl "$(inconsistent_router delay drop)" --report html=r.html "${reports[@]}"
    shows '^ +got drop; this contradicts pending-route-request=delay, which other answers show'
    echo "$output" >terminal
    run ! grep -E 'expected drop, got drop|Expected steps' terminal r.xml r.tap r.html
}

@test "no steps lead to the rejected answer if the answers to one case vary, even after a merge" {
    three_absent
    run -1 conform --cases corpus --repeat 2 --jobs 1 --impl "$(inconsistent_router delay delay drop)" \
        --report html=r.html --report json=r.json "${reports[@]}"
    shows '^ +got drop; this contradicts pending-route-request=delay'
    echo "$output" >terminal
    run -1 "$SSBROUTE" report merge r.json --report html=merged.html
    shows '^ +got drop; this contradicts'
    echo "$output" >merged
    run ! grep 'Expected steps' terminal r.xml r.tap r.html merged merged.html
}

@test "a contested answer that the others overrule keeps its expected steps" {
    three_absent
    run -1 conform --cases corpus --impl "$(inconsistent_router drop delay)"
    shows '^ +expected drop, got delay.*this contradicts pending-route-request=continue'
    shows '^Expected steps to drop'
}

@test "a report does not hide the expected steps of a case that contradicts the oracle" {
    one_case '[{"outcome": "deliver", "database": "msdb"}]' '[]'
    for report in junit=r.xml html=r.html json=r.json; do
        run -1 conform --cases corpus --impl "$router" --report "$report"
        shows '^Expected steps to drop'
    done
    grep -q 'Expected steps to drop' r.html
    run -1 "$SSBROUTE" report merge r.json
    shows '^Expected steps to drop'
}

# own_case ID: one line with a scenario that no built-in case has, in which a message must not be dropped.
own_case() {
    "$SSBROUTE" cases --filter rules/expiry/outgoing-earlier-today |
        python3 -c 'import json, sys
case = json.load(sys.stdin)
case["scenario"]["instance"]["databases"].append({"name": "Mine"})
print(json.dumps({**case, "id": sys.argv[1]}))' "$1"
}

@test "the command for a user's case quotes its id and its file" {
    local id="mine/it's;\$(>injected)<b>]]>"
    own_case "$id" >"my cases.jsonl"
    run -1 conform --cases "my cases.jsonl" --impl "$drops" "${reports[@]}"
    split_failures
    run -0 explain failures/1
    [[ $output == *"$id"* ]]
    [ ! -e injected ]
}

@test "a user's case gets no command after a merge, even with a built-in id" {
    for id in mine/first rules/expiry/outgoing-earlier-today; do
        own_case $id >cases.jsonl
        run -1 conform --cases cases.jsonl --impl "$drops" --report json=r.json
        run -1 "$SSBROUTE" report merge r.json "${reports[@]}"
        grep -q 'Smallest failing scenario' r.xml
        run ! grep -q 'ssbroute decide' r.xml
    done
}

@test "a case from a pipe, or with a control character in its id, gets no command" {
    own_case mine/first >cases.jsonl
    run -1 conform --cases - --impl "$drops" --report junit=1.xml --report tap=1.tap <cases.jsonl
    shows_not 'ssbroute decide'
    run -1 conform --cases <(cat cases.jsonl) --impl "$drops" --report junit=2.xml
    own_case $'mine/\e[31m' >cases.jsonl
    run -1 conform --cases cases.jsonl --impl "$drops" --report junit=3.xml
    [ "$(grep -l '<failure' {1,2,3}.xml | wc -l)" -eq 3 ]
    run ! grep -q 'ssbroute decide' {1,2,3}.xml 1.tap
}

@test "the lines for the list of known failures follow the cases" {
    echo 'complete decisions edition 7' >known.txt
    run -1 run_with_bug --known known.txt "${reports[@]}"
    has_opening
    [ "$(sed 's|^known failures/.*|line|; t; s/.*/case/' failures/ids | uniq | xargs)" = 'case line' ]
}

@test "a known failure does not get the opening, and a pass has none" {
    run -0 run_with_bug --update-known known.txt
    run -0 run_with_bug --known known.txt "${reports[@]}"
    grep -q 'known: violates' r.xml
    run ! grep -E 'Smallest failing|Expected steps|Likely cause|concentrate|ssbroute decide' r.xml r.tap
    run -1 conform --impl "$router --deviate expiry-ignored" --filter 'rules/expiry/*' --known known.txt "${reports[@]}"
    split_failures
    grep -q '^Smallest failing scenario' failures/1
    [ "$(grep -c '^Smallest failing scenario' r.xml)" -eq 1 ]
}

#!/usr/bin/env bats
# What ssbroute conform says of an implementation over many cases: its readings, its choices, its known failures.

load conform

# fickle A B: an implementation that gives two outcomes by turns.
fickle() {
    cat >fickle.py <<PYTHON
import json, sys
outcomes = [$1, $2]
for line in sys.stdin:
    request = json.loads(line)
    if "protocol" in request:
        print('{"protocol": 1, "implementation": "fickle", "version": "1"}', flush=True)
    elif "scenario" not in request:
        print(json.dumps({"id": request["id"], "error": "no question"}), flush=True)
    else:
        outcomes.reverse()
        print(json.dumps({"id": request["id"], "outcome": outcomes[0]}), flush=True)
PYTHON
}

# ---- Profile -------------------------------------------------------------------------------------------------

@test "each single reading that is followed is found, and is no failure" {
    local pair
    for pair in transport-self-address=send self-address=address-or-mirror expiry-instant=live pending-route-request=delay; do
        run conform --impl "'$SSBROUTE' serve --sample 1 --reading $pair" --cases "$golden"
        [ "$status" -eq 0 ]
        shows "${pair%=*}: ${pair#*=}, not the preferred answer"
        [ "$(grep -c 'not the preferred' <<<"$output")" -eq 1 ]
    done
}

@test "a case that contradicts the reading of most cases is a failure that can be recorded" {
    pending
    sed 's/"one"/"second"/' corpus/one.json >corpus/second.json
    sed 's/"one"/"third"/' corpus/one.json >corpus/third.json
    # Only the second case is dropped.
    sed -i 's/"S"/"T"/' corpus/second.json
    cat >mostly_delays.py <<'PYTHON'
import json, sys
for line in sys.stdin:
    request = json.loads(line)
    reply = {"id": request.get("id"), "error": "no question"}
    if "protocol" in request:
        reply = {"protocol": 1, "implementation": "mostly", "version": "1"}
    elif "scenario" in request:
        is_dropped = request["scenario"]["message"]["to_service_name"] == "T"
        reply = {"id": request["id"], "outcome": {"outcome": "drop" if is_dropped else "delay"}}
    print(json.dumps(reply), flush=True)
PYTHON
    local arguments=(--impl 'python3 mostly_delays.py' --cases corpus)
    run -1 conform "${arguments[@]}"
    shows '^violates second/absent'
    shows 'this contradicts pending-route-request=delay, which other answers show'
    shows ' 3 cases, 2 contested, 1 violates$'
    run -0 conform "${arguments[@]}" --update-known known.txt
    [ "$(grep -v complete known.txt)" = $'violates second/absent\nreading pending-route-request=delay one/absent' ]
    run -0 conform "${arguments[@]}" --known known.txt --report json=report.json
    [ "${lines[-1]}" = 'passed; 1 of 3 cases are known failures' ]
    run -0 "$SSBROUTE" report merge report.json
    # Without the list, this tie would go to the preferred answer.
    run -0 conform "${arguments[@]}" --known known.txt --filter 'one/*' --filter 'second/*'
}

@test "a recorded contradiction holds in a shard that has no other evidence" {
    pending
    two_outcomes
    local arguments=(--impl "$(always '{"outcome": {"outcome": "delay"}}')" --known known.txt)
    echo 'violates one/absent' >known.txt
    run -0 conform "${arguments[@]}" --cases corpus --shard 1/2
    run -1 conform "${arguments[@]}" --cases corpus/one.json
    shows 'remove `violates one/absent`: the verdict is contested now'
}

@test "repetitions of one case that contradict each other fail it" {
    pending
    fickle '{"outcome": "drop"}' '{"outcome": "delay"}'
    run -1 conform --impl 'python3 fickle.py' --cases corpus --repeat 2
    shows '^violates one/absent'
    shows 'this contradicts pending-route-request=continue'
}

@test "a declared profile is enforced" {
    absent
    echo '{"readings": {"absent-service-incoming": "delay"}}' >profile.json
    run conform --impl "$(always '{"outcome": {"outcome": "delay"}}')" --cases corpus --profile profile.json
    [ "$status" -eq 0 ]
    shows ' 1 case, 1 conforms$'
    run conform --impl "$drops" --cases corpus --profile profile.json
    [ "$status" -eq 1 ]
    shows '^violates one/absent'
    shows 'permitted only under absent-service-incoming=drop, and the profile declares absent-service-incoming=delay'
}

@test "a declared profile holds the whole corpus" {
    echo '{"readings": {"forwarding-inactive": "delay"}}' >profile.json
    run conform --impl "'$SSBROUTE' serve --reading forwarding-inactive=delay" --cases "$golden" --profile profile.json
    [ "$status" -eq 0 ]
    shows ' cases, [0-9]+ conforms$'
    run conform --impl "'$SSBROUTE' serve" --cases "$golden" --profile profile.json
    [ "$status" -eq 1 ]
}

@test "under a declared profile the rules are those of its outcome" {
    echo '{"readings": {"dynamic-routing-order": "when-nothing-matches"}}' >profile.json
    local filter=(--filter 'readings/dynamic-routing-order/*')
    local wrong
    wrong=$(always '{"outcome": {"outcome": "deliver", "database": "X"}}')
    run conform --impl "$wrong" "${filter[@]}"
    shows 'expected delay with route_requested, got deliver to X \(SCOPE-2, MATCH-4\)'
    run conform --impl "$wrong" "${filter[@]}" --profile profile.json
    shows 'expected drop, got deliver to X \(SCOPE-2, MATCH-5, CHOOSE-5\)'
}

@test "a profile that is none is refused" {
    echo '{"readings": {"forwarding-inactive": "bounce"}}' >profile.json
    run --separate-stderr conform --impl "$drops" --cases "$examples" --profile profile.json
    [ "$status" -eq 2 ]
    [[ $stderr == *'profile.json: /readings/forwarding-inactive: expected drop or delay'* ]]
}

# ---- Granted choices -----------------------------------------------------------------------------------------

@test "repeat tells always, sometimes and never, and fails nothing" {
    two_outcomes
    run conform --impl "$(always '{"outcome": {"outcome": "forward", "address": "TCP://a:1"}}')" --cases corpus --repeat 5
    [ "$status" -eq 0 ]
    shows 'always +5 of 5  forward to TCP://a:1$'
    shows 'never +0 of 5  forward to TCP://b:1$'
    local without_report=$output
    run -0 conform --impl "$(always '{"outcome": {"outcome": "forward", "address": "TCP://a:1"}}')" --cases corpus --repeat 5 --report html=r.html
    [ "$output" = "$without_report" ]
    grep -q '<td>always</td><td class="number">5 of 5</td>' r.html
    fickle '{"outcome": "forward", "address": "TCP://a:1"}' '{"outcome": "forward", "address": "TCP://b:1"}'
    run conform --impl 'python3 fickle.py' --cases corpus --repeat 6
    [ "$status" -eq 0 ]
    [ "$(grep -c 'sometimes  3 of 6' <<<"$output")" -eq 2 ]
}

# ---- Known failures ------------------------------------------------------------------------------------------

@test "known failures make the run pass" {
    absent
    printf '# why: a test\nviolates one/absent\n' >known.txt
    run conform --impl "$(always '{"outcome": {"outcome": "deliver", "database": "X"}}')" --cases corpus --known known.txt
    echo "$output"
    [ "$status" -eq 0 ]
    shows '^violates \(known\) one/absent'
}

@test "the ratchet: a failure that is not listed" {
    absent
    : >known.txt
    run conform --impl "$(always '{"outcome": {"outcome": "deliver", "database": "X"}}')" --cases corpus --known known.txt
    [ "$status" -eq 1 ]
    shows 'known.txt: add `violates one/absent`'
}

@test "the ratchet: a listed case that conforms, fails differently, or does not exist" {
    absent
    echo 'violates one/absent' >known.txt
    run conform --impl "$drops" --cases corpus --known known.txt
    [ "$status" -eq 1 ]
    shows 'known.txt:1: remove `violates one/absent`: the verdict is conforms now'
    run conform --impl "$(always '{"error": "no"}')" --cases corpus --known known.txt
    [ "$status" -eq 1 ]
    shows 'known.txt:1: change `violates one/absent` to `error one/absent`'
    echo 'violates one/gone' >known.txt
    run conform --impl "$drops" --cases corpus --known known.txt
    [ "$status" -eq 1 ]
    shows 'known.txt:1: remove `violates one/gone`: there is no such case'
}

@test "a regression to unsupported fails a list with unsupported lines" {
    two_outcomes
    absent
    local nothing
    nothing=$(always '{"unsupported": "division by zero"}')
    echo 'unsupported one/*' >known.txt
    run conform --impl "$nothing" --cases corpus --known known.txt
    [ "$status" -eq 1 ]
    shows 'known.txt: add `unsupported two/either`'
    echo 'unsupported *' >known.txt
    run conform --impl "$nothing" --cases corpus --known known.txt
    [ "$status" -eq 0 ]
    run conform --impl "$router" --cases corpus --known known.txt
    [ "$status" -eq 1 ]
    shows 'known.txt:1: narrow `unsupported \*`: one/absent is answered now'
}

@test "the list writes itself" {
    run conform --impl "$drops" --cases "$examples" --update-known known.txt
    [ "$status" -eq 0 ]
    grep -q '^violates examples/1-' known.txt
    run conform --impl "$drops" --cases "$examples" --known known.txt
    [ "$status" -eq 0 ]
    sed -i '1i # why it drops' known.txt
    run conform --impl "$router" --cases "$examples" --update-known known.txt
    [[ $(grep -v ^reading known.txt) == $'# why it drops\ncomplete decisions edition '+([0-9]) ]]
}

@test "a listed case outside the filter says nothing" {
    absent
    two_outcomes
    echo 'violates two/either' >known.txt
    run conform --impl "$drops" --cases corpus --known known.txt --filter 'one/*'
    [ "$status" -eq 0 ]
}

@test "a list that is none is refused with its line" {
    printf 'violates one/absent\nconforms one/absent\n' >known.txt
    run --separate-stderr conform --impl "$drops" --cases "$examples" --known known.txt
    [ "$status" -eq 2 ]
    [[ $stderr == *'known.txt:2: expected VERDICT CASE'* ]]
}

@test "a list written after a clean run catches a regression to unsupported" {
    absent
    conform --impl "$drops" --cases corpus --update-known known.txt
    run -1 conform --impl "$(always '{"unsupported": "all"}')" --cases corpus --known known.txt
    shows 'add `unsupported one/absent`'
    : >known.txt
    run -1 conform --impl "$(always '{"unsupported": "all"}')" --cases corpus --known known.txt
    shows 'add `unsupported one/absent`'
}

@test "one list serves all suites" {
    two_outcomes
    echo 'violates errors/no-msdb' >known.txt
    conform --impl "$drops" --cases corpus --update-known known.txt
    conform --impl "$router" --timelines --no-derived --update-known known.txt
    run -0 conform --impl "$drops" --cases corpus --known known.txt
    run -0 conform --impl "$router" --timelines --no-derived --known known.txt
    run -0 conform --impl "$drops" --errors --filter errors/no-msdb --known known.txt
}

@test "an update does not overwrite a file that is not a list" {
    echo 'import json' >adapter.py
    run -2 conform --impl "$drops" --cases "$examples" --update-known adapter.py
    [ "$(cat adapter.py)" = 'import json' ]
}

@test "a list saved on Windows is read" {
    two_outcomes
    printf 'complete decisions\r\nviolates two/either\r\n' | iconv -t UTF-16 >known.txt
    run -0 conform --impl "$drops" --cases corpus --known known.txt
}

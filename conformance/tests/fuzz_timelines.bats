#!/usr/bin/env bats
# ssbroute fuzz --timelines, the two levels, and how a wrong history is reported.

load conform

# edited LEVEL EDIT: the simulator, with its histories edited.
edited() { printf 'python3 %q %s %s %q serve --sample 1' "$here/test_implementations/edited_history.py" "$1" "$2" "$SSBROUTE"; }

# exits STATUS ARGUMENTS...
exits() {
    local expected=$1
    shift
    run --separate-stderr "$SSBROUTE" "$@"
    printf '%s\n' "$output" "$stderr"
    [ "$status" -eq "$expected" ]
}

@test "the judge accepts the simulator's histories of random timelines" {
    exits 0 fuzz --timelines --seed 1 --cases 300 --impl "'$SSBROUTE' serve --sample 1"
    shows '300 timelines asked, 0 answers wrong'
    shows '^level: steps'
    shows_not 'not the preferred'
}

@test "the judge accepts the Python broker's histories of random timelines" {
    exits 0 fuzz --timelines --seed 2 --cases 300 --impl "python3 ${root@Q}/conformance/implementations/python/broker.py"
    shows '300 timelines asked, 0 answers wrong'
}

@test "the judge accepts combinations of the permitted variations" {
    exits 0 fuzz --timelines --seed 5 --cases 200 --impl "python3 ${root@Q}/conformance/implementations/python/broker.py --vary-randomly"
    shows '200 timelines asked, 0 answers wrong'
}

@test "the deliveries level accepts the same combinations" {
    exits 0 fuzz --timelines --seed 5 --cases 200 --impl "python3 ${root@Q}/conformance/implementations/python/broker.py --vary-randomly --deliveries-only"
    shows '200 timelines asked, 0 answers wrong'
}

@test "the judge accepts the deliveries of both implementations" {
    exits 0 fuzz --timelines --seed 3 --cases 100 --impl "$(edited deliveries none)"
    shows '^level: deliveries'
    exits 0 fuzz --timelines --seed 4 --cases 100 --impl "python3 ${root@Q}/conformance/implementations/python/broker.py --deliveries-only"
    shows '^level: deliveries'
}

@test "a failure is shrunk, saved, reproduced by its seed and replayed" {
    exits 1 fuzz --timelines --first --seed 1 --impl "$(edited steps twice)"
    shows '^violates .*found/timeline-[0-9]+.json, [12] events?$'
    shows 'not permitted at /history/[0-9]+ \(ORDER-1\): .*delivered to database'
    mv found first
    run -1 sh -c "$(sed -n "s|.*reproduce with: ssbroute|'$SSBROUTE'|p" <<<"$output")"
    diff -r first found
    run -1 grep '"permitted":' found/*.json
    exits 1 conform --timelines --cases found --impl "$(edited steps twice)"
    shows '1 case, 1 violates$'
    exits 0 conform --timelines --cases found --impl "$(edited steps none)"
    exits 0 conform --timelines --cases found --impl "'$SSBROUTE' serve"
    shows '1 case, 1 conforms$'
    check_report timeline-group found/*.json
}

@test "both implementations pass the cases that are saved for bugs around mirrored databases" {
    local broker="python3 ${root@Q}/conformance/implementations/python/broker.py" bug
    for bug in sequence-lost-at-failover replies-ignore-the-mirror-address; do
        exits 1 fuzz --timelines --first --seed 1 --impl "$broker --deviate $bug"
        exits 0 conform --timelines --cases found --impl "$broker"
        exits 0 conform --timelines --cases found --impl "'$SSBROUTE' serve --sample 1"
    done
}

@test "repeated, misplaced and missing deliveries fail at the deliveries level" {
    for edit in twice misplaced silent; do
        exits 1 fuzz --timelines --first --seed 1 --cases 20 --impl "$(edited deliveries "$edit")"
        shows '^violates '
    done
}

@test "conform and fuzz judge with the given timing, and every report states it" {
    local slow=(--timelines --impl "python3 ${root@Q}/conformance/implementations/python/broker.py --vary latency")
    local stated='tolerance 0 s, network timeout 7 s'
    exits 0 conform "${slow[@]}" --filter '*/restarts/held-*' --report json=default.json
    exits 1 conform "${slow[@]}" --filter '*/restarts/held-*' --tolerance 0 --network-timeout 7 \
        --report json=r.json --report junit=r.xml --report tap=r.tap --report html=r.html
    shows "^timing: $stated"
    grep -q 'name="network_timeout" value="7"' r.xml
    grep -q "$stated" r.tap
    grep -q "$stated" r.html
    grep -q -- '--tolerance 0 --network-timeout 7' r.json
    check_report report r.json
    exits 1 report merge r.json
    shows "^timing: $stated"
    exits 2 report merge default.json r.json
    [[ $stderr == *'--network-timeout differs'* ]]
    exits 1 fuzz "${slow[@]}" --first --seed 1 --cases 5 --tolerance 0 --network-timeout 7
    shows "^timing: $stated"
    shows 'reproduce with: .* --tolerance 0 --network-timeout 7'
    exits 2 conform --impl "$router" --network-timeout 7
    [[ $stderr == *--timelines* ]]
}

@test "a network timeout does not use up the quiet period of random timelines" {
    local broker="python3 ${root@Q}/conformance/implementations/python/broker.py --deliveries-only"
    local slow=(--timelines --network-timeout 700 --profile "$root/spec/profiles/preferred.json")
    exits 0 fuzz "${slow[@]}" --seed 1 --cases 20 --impl "$broker"
    exits 1 fuzz "${slow[@]}" --first --seed 1 --cases 100 --impl "$broker --deviate never-resends"
    exits 1 conform "${slow[@]}" --cases found --impl "$broker --deviate never-resends"
}

@test "every report states the level" {
    for level in steps deliveries; do
        exits 0 conform --timelines --filter '*/failover/*' --impl "$(edited "$level" none)" \
            --report "json=$level.json" --report junit=r.xml --report tap=r.tap --report html=r.html
        shows "^level: $level"
        grep -q "\"level\": \"$level\"" "$level.json"
        grep -q "name=\"level\" value=\"$level\"" r.xml
        grep -q "^# level: $level" r.tap
        grep -q "Level: $level" r.html
        exits 0 report merge "$level.json"
        shows "^level: $level"
    done
    check_report report steps.json deliveries.json
    exits 2 report merge steps.json deliveries.json
    [[ $stderr == *'the level differs'* ]]
}

own_parameters='{"acknowledgements":"at-once","match_again_after":20,"resend_after":[7,200]}'
# with_own_timers OPTIONS...: the Python broker, which ignores the parameters of a timeline and its acknowledge events.
with_own_timers() { printf "python3 %q --parameters '%s' %s" "$root/conformance/implementations/python/broker.py" "$own_parameters" "$*"; }

@test "declared parameters: every report states them, and shows the timeline as it was sent" {
    exits 0 conform --timelines --filter '*/second-acknowledgement/*' --impl "$(with_own_timers)" \
        --report json=own.json --report junit=r.xml --report tap=r.tap --report html=r.html
    grep -qxF "declared parameters: $own_parameters" <<<"$output"
    grep -qxF "# declared parameters: $own_parameters" r.tap
    grep -q 'name="parameters" value=".*match_again_after' r.xml
    grep -q 'Declared parameters: .*match_again_after' r.html
    check_report report own.json
    python3 - "$own_parameters" <<'PYTHON'
import json, sys
report, own = json.load(open("own.json")), json.loads(sys.argv[1])
assert report["parameters"] == own and report["cases"]
for case in report["cases"]:
    assert case["timeline"]["parameters"].items() >= own.items()
    assert all(event["event"] != "acknowledge" for event in case["timeline"]["events"])
PYTHON
    exits 0 report merge own.json
    grep -qxF "declared parameters: $own_parameters" <<<"$output"
    sed 's/"match_again_after": 20/"match_again_after": 21/' own.json >other.json
    exits 2 report merge own.json other.json
    [[ $stderr == *'the set of declared parameters differs'* ]]
}

@test "declared parameters: a handshake cannot turn resending, forwarding or acknowledgements off" {
    local parameters broker
    for parameters in '{"resend_after":[]}' '{"forward_limit":0}' '{"acknowledgements":"by-event"}'; do
        broker="python3 ${root@Q}/conformance/implementations/python/broker.py --parameters '$parameters'"
        exits 1 conform --timelines --filter '*/both-claim/*' --impl "$broker" --update-known known.txt
        shows '^check failed parameters: .* off'
        exits 1 fuzz --timelines --seed 1 --cases 2 --impl "$broker"
        shows '^check failed parameters: .* off'
    done
    exits 0 conform --transcribed --impl "$broker"
}

@test "declared parameters: each compared implementation gets its own timelines" {
    exits 0 conform --timelines --filter '*/both-claim/*' --impl "$(with_own_timers)" --impl "'$SSBROUTE' serve" --report html=r.html
    shows '2 of 2 conform +2 of 2 conform'
    shows '^declared parameters of python broker'
    grep -q 'Sent to python broker' r.html
}

@test "declared parameters: a fuzzed failure keeps them when it is shrunk, and replays" {
    exits 0 fuzz --timelines --seed 1 --cases 20 --impl "$(with_own_timers)"
    grep -qxF "declared parameters: $own_parameters" <<<"$output"
    exits 1 fuzz --timelines --first --seed 1 --impl "$(with_own_timers --deviate never-resends)"
    exits 1 conform --timelines --cases found --impl "$(with_own_timers --deviate never-resends)" --report json=r.json
    exits 0 conform --timelines --cases found --impl "$(with_own_timers)"
    python3 - "$own_parameters" found/*.json <<'PYTHON'
import json, sys
saved = json.load(open(sys.argv[2]))["timeline"]
assert saved["parameters"].items() >= json.loads(sys.argv[1]).items()
assert json.load(open("r.json"))["cases"][0]["timeline"] == saved
PYTHON
}

@test "declared parameters: an invalid one is rejected" {
    own_parameters='{"resend_after":[0]}'
    exits 2 conform --timelines --impl "$(with_own_timers)"
    [[ $stderr == *'/parameters/resend_after/0: expected an integer from 1'* ]]
}

@test "an unknown level is rejected" {
    exits 2 conform --timelines --impl "$(edited everything none)"
    [[ $stderr == *'/level: expected steps or deliveries'* ]]
}

@test "a report blames the rule of the wrong step and draws the history" {
    exits 1 conform --timelines --filter '*/example-3-mirroring/*' --impl "$(edited steps twice)" --report json=r.json
    shows '^ORDER-1  ([0-9]+) of \1 failing cases break this rule'
    shows_not '^MIRROR-|\(MIRROR-|"what"'
    check_report report r.json
    exits 1 report merge r.json --report html=r.html
    shows '^ORDER-1 '
    [ "$(grep -c '<svg' r.html)" -eq "$(grep -c '"violated_rule": "ORDER-1"' r.json)" ]
    grep -q '(wrong).*delivered to database' r.html
}

@test "an unknown instance name is escaped in the HTML report" {
    exits 1 conform --timelines --filter '*/example-3-mirroring/*' --impl "$(edited steps misplaced)" --report html=r.html
    grep -q '&lt;b&gt;elsewhere' r.html
    run -1 grep '<b>elsewhere' r.html
}

@test "the commands of the guide work" {
    local guide=$root/conformance/timelines.md command
    mkdir bin
    ln -s "$SSBROUTE" bin/ssbroute
    echo "import os; os.system('''$(edited steps twice)''')" >adapter.py
    sed -n '/^{"timeline"/,/^ "history"/p' "$guide" >recording.json
    sed 's/"conversation": "c1"}/&, {"at": "2026-01-01T00:05:25Z", "event": "advance"}/' recording.json >run.json
    while read -r command; do
        PATH=$PWD/bin:$PATH run sh -c "$(sed "s/--time 60/--seed 1 --first/; s/--report/--max-failures 1 &/" <<<"$command")"
        echo "$output" >>all.txt
        [ "$status" -eq "$(grep -c "adapter\|recording" <<<"$command")" ]
    done < <(grep '^ssbroute ' "$guide")
    grep -qxF "$(grep '^    not permitted' "$guide")" all.txt
    grep -qxF "$(grep '^the recording is' "$guide")" all.txt
}

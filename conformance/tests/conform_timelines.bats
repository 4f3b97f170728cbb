#!/usr/bin/env bats
# ssbroute conform --timelines.

load conform

# over_time STATUS IMPLEMENTATION ARGUMENTS...: asks the golden timelines.
over_time() {
    local expected=$1 implementation=$2
    shift 2
    run --separate-stderr conform --timelines --cases "$golden/timelines" --impl "$implementation" "$@"
    printf '%s\n' "$output" "$stderr"
    [ "$status" -eq "$expected" ]
}
# answering WHAT: to the first case of picked-identifier.
answering() { printf "%q '%s' %s" "$here/test_implementations/timelines.py" "$golden/timelines/picked-identifier.json" "$1"; }
one_timeline() {
    local expected=$1 what=$2
    shift 2
    over_time "$expected" "$(answering "$what")" --filter timelines/picked-identifier/second-message-before-any-acknowledgement --timeout "${timeout:-20}" "$@"
}

@test "timelines: the program conforms, with whole sets and with samples" {
    over_time 0 "'$SSBROUTE' serve"
    shows_not '(contested|unsupported|incomplete|violates) '
    shows_not 'not the preferred'
    over_time 0 "'$SSBROUTE' serve --sample 3" --jobs 2
    shows ': [0-9]+ cases, [0-9]+ conforms$'
}

@test "timelines: who does not know them says so" {
    over_time 1 "$router"
    shows ': [0-9]+ cases, [0-9]+ unsupported$'
}

@test "timelines: every verdict" {
    one_timeline 0 first
    shows '1 case, 1 conforms$'
    one_timeline 0 all
    shows '1 case, 1 conforms$'
    one_timeline 0 all-otherwise
    shows '^contested timelines/picked-identifier/'
    shows 'permitted only under picked-identifier=kept$'
    one_timeline 1 unsupported
    shows '1 unsupported$'
    one_timeline 1 all-but-the-last
    shows '^incomplete timelines/'
    one_timeline 1 nothing
    shows '^violates timelines/'
    shows 'incomplete at /history/0.*missing: .*sent to TCP://'
    one_timeline 1 outcome
    shows '^garbage timelines/'
    one_timeline 1 error
    shows '^error timelines/'
    one_timeline 1 crash
    shows '^crash timelines/'
    timeout=2 one_timeline 1 hang
    shows '^timeout timelines/'
}

@test "timelines: filters, lists and shards" {
    run conform --timelines --cases "$golden" --list --filter '*/ring-of-t*'
    [ "$output" = "$(printf '%s\n' timelines/forward-limit/ring-of-two timelines/ring-of-three/ring-of-three)" ]
    over_time 2 "'$SSBROUTE' serve" --filter 'nothing/*'
    [[ $stderr == *'--filter nothing/*: no case matches'* ]]
    over_time 0 "'$SSBROUTE' serve" --shard 1/2 --report json=1.json
    over_time 0 "'$SSBROUTE' serve" --shard 2/2 --report json=2.json
    over_time 0 "'$SSBROUTE' serve" --report json=whole.json
    "$SSBROUTE" report merge 1.json 2.json --report json=merged.json --report html=merged.html
    python3 - <<'PYTHON'
import json
merged, whole = (json.load(open(name)) for name in ("merged.json", "whole.json"))
for one in whole["cases"] + merged["cases"]:
    one.pop("seconds")
assert merged["cases"] == whole["cases"] and merged["about"] == "timeline" and merged["profile"] == {}
assert merged["timeline_profile"] == whole["timeline_profile"] and merged["timeline_profile"]["both-claim"]["answer"] == "either"
assert len(json.load(open("1.json"))["cases"]) < len(whole["cases"])
PYTHON
    judged 0 "'$SSBROUTE' serve" --shard 2/2 --report json=2.json
    run --separate-stderr "$SSBROUTE" report merge 1.json 2.json --report json=merged.json
    [ "$status" -eq 2 ]
    [[ $stderr == *'the suite differs'* ]]
}

@test "timelines: every report" {
    over_time 1 "$(answering nothing)" --report json=violates.json --report junit=r.xml --report tap=r.tap --report html=r.html
    grep -q 'incomplete at /history/0' r.html
    python3 -c 'import xml.etree.ElementTree as xml; assert len(list(xml.parse("r.xml").getroot().iter("failure"))) > 5'
    [ "$(sed -n '2s/1\.\.//p' r.tap)" -eq "$(grep -cE '^(not )?ok ' r.tap)" ]
    one_timeline 0 all-otherwise --report json=contested.json
    one_timeline 0 all --report json=all.json --repeat 2
    one_timeline 1 crash --report json=crash.json
    check_report report ./*.json
}

@test "timelines: known failures ratchet" {
    echo 'violates timelines/picked-identifier/second-message-before-any-acknowledgement' >known.txt
    one_timeline 0 nothing --known known.txt
    one_timeline 1 first --known known.txt
    shows 'known.txt:1: remove `violates timelines/.*the verdict is conforms now'
}

@test "timelines: a permitted history comes always, sometimes or never" {
    one_timeline 0 first --repeat 3
    shows '^    always +3 of 3 +\['
    shows '^    never +0 of 3 +\['
}

broker="python3 ${BATS_TEST_DIRNAME@Q}/../implementations/python/broker.py"

@test "timelines: keeping an expired route is a reading, which only a profile can permit" {
    local filter=(--filter timelines/dynamic-routing/created-route-expires)
    over_time 1 "$broker --reading expired-route-existing-conversation=kept" "${filter[@]}"
    shows 'only under expired-route-existing-conversation=kept, but Microsoft'
    echo '{"readings": {"expired-route-existing-conversation": "kept"}}' >profile.json
    over_time 0 "$broker --reading expired-route-existing-conversation=kept" "${filter[@]}" --profile profile.json
}

# own_timeline ROUTES EVENTS: the shop has these routes to the store, which has two addresses.
own_timeline() {
    cat >own.json <<JSON
{"group": "own", "source": "", "cases": [{"id": "case", "title": "", "rules": []}],
 "timeline": {"start": "2026-01-01T00:00:00Z",
  "instances": [
   {"name": "shop", "instance": {"addresses": ["TCP://shop:1"], "databases": [
     {"name": "msdb", "routes": [{"name": "In", "address": "LOCAL"}]}, {"name": "Shop", "services": ["Orders"], "routes": [$1]}]}},
   {"name": "store", "instance": {"addresses": ["TCP://store:1", "TCP://store:2"], "databases": [
     {"name": "msdb", "routes": [{"name": "In", "address": "LOCAL"}]},
     {"name": "Parts", "services": ["Stock"], "routes": [{"name": "Back", "address": "TCP://shop:1"}]}]}}],
  "conversations": [{"id": "c", "instance": "shop", "database": "Shop", "from_service_name": "Orders", "to_service_name": "Stock"}],
  "events": [$2]}}
JSON
}
to_port() { printf '{"name": "Port%s", "address": "TCP://store:%s"}' "$1" "$1"; }
burst() { printf '{"at": "2026-01-01T00:00:00Z", "event": "send", "message": "m", "conversation": "c", "count": %s}' "$1"; }
store_goes() { printf '{"at": "2026-01-01T00:00:00Z", "event": "instance-%s", "instance": "store"}' "$1"; }

@test "timelines: your own timeline gets a quiet period, in which a missing retry shows" {
    own_timeline "$(to_port 1)" "$(store_goes down), $(burst 1), $(store_goes up)"
    run -0 conform --timelines --cases own.json --impl "$broker"
    run -1 conform --timelines --cases own.json --impl "$broker --deviate never-retries"
    shows 'incomplete at /history/'
}

@test "timelines: a long history must follow the readings that the short ones show" {
    local name events
    events='{"at": "2026-01-01T00:00:05Z", "event": "route-created", "instance": "shop", "database": "Shop", "route": '"$(to_port 1)"'},
            {"at": "2026-01-01T00:00:10Z", "event": "send", "message": "n", "conversation": "c"}'
    mkdir cases
    for name in 1 2 101; do
        own_timeline "" "$(burst "$name"), $events"
        sed "s|\"group\": \"own\"|\"group\": \"own/$name\"|" own.json >"cases/$name.json"
    done
    cat >adapter.sh <<SH
while read -r line; do
    case \$line in *'"count":101'*) answer=\$1 ;; *) answer=matched-at-once ;; esac
    printf '%s\n' "\$line" | ${SSBROUTE@Q} serve --sample 1 --reading delayed-conversation="\$answer"
done
SH
    run -0 conform --timelines --cases cases --impl 'sh adapter.sh matched-at-once'
    run -1 conform --timelines --cases cases --impl 'sh adapter.sh waits'
    shows '^violates .*own/101'
    shows 'contradicts delayed-conversation=matched-at-once'
}

@test "timelines: SIGTERM ends the judging of a large set of histories" {
    own_timeline "$(to_port 1), $(to_port 2)" "$(store_goes down), $(burst 200), $(store_goes up)"
    cat >adapter.sh <<SH
${SSBROUTE@Q} serve --sample 1 | while read -r line; do
    printf '%s\n' "\$line" | sed -E 's/"history":(\[.*\])/"histories":[\1]/'
    case \$line in *'"m-200"'*) sleep 0.2; kill -TERM "\$1" ;; esac
done
SH
    run -1 conform --timelines --cases own.json --impl 'sh adapter.sh $PPID' --report json=report.json
    shows '^ended after 0 of 1 case'
    run -1 grep -q 'cannot check that the set is complete' report.json
}

@test "timelines: a set of histories that is too large to check is unsupported" {
    local one="${SSBROUTE@Q} serve --sample 1"
    local as_set="$one | sed -u -E 's/\"history\":(\[.*\])/\"histories\":[\1]/'"
    own_timeline "$(to_port 1), $(to_port 2)" "$(burst 2)"
    run -0 conform --timelines --cases own.json --impl "${SSBROUTE@Q} serve"
    run -1 conform --timelines --cases own.json --impl "$as_set"
    shows 'histories are missing'
    # A gap among the histories that were found is certain.
    own_timeline "$(to_port 1), $(to_port 2)" "$(burst 11)"
    run -1 conform --timelines --cases own.json --impl "$as_set" --no-strict
    shows 'histories are missing'
    run -0 conform --timelines --cases own.json --impl "${SSBROUTE@Q} serve"
    # Here only the acknowledgements have a choice, so the histories that were found show no gap.
    own_timeline "$(to_port 1)" "$(burst 11)"
    sed -i 's|"TCP://shop:1"\]|"TCP://shop:1", "TCP://shop:2"]|; s|{"name": "Back"|{"name": "Other", "address": "TCP://shop:2"}, &|' own.json
    run -1 conform --timelines --cases own.json --impl "$as_set" --report json=report.json
    shows 'unsupported'
    grep -q 'cannot check that the set is complete' report.json
    run -0 conform --timelines --cases own.json --impl "$one"
}

# shop_and_store EVENTS: a case in which m1 is sent at second 30, and is never resent.
shop_and_store() {
    tr -d '\n' >own.jsonl <<JSON
{"id": "own/one", "timeline": {"start": "2026-01-01T00:00:00Z", "parameters": {"acknowledgements": "by-event", "resend_after": []},
  "instances": [
    {"name": "shop", "instance": {"databases": [
      {"name": "Shop", "services": ["Orders"], "routes": [{"name": "Out", "address": "TCP://store:4022"}]}, {"name": "msdb"}]}},
    {"name": "store", "instance": {"addresses": ["TCP://store:4022"], "databases": [
      {"name": "Parts", "services": ["Stock"]}, {"name": "msdb", "routes": [{"name": "Local", "address": "LOCAL"}]}]}}],
  "conversations": [{"id": "c1", "instance": "shop", "database": "Shop", "from_service_name": "Orders", "to_service_name": "Stock"}],
  "events": [$1 {"at": "2026-01-01T00:00:30Z", "event": "send", "message": "m1", "conversation": "c1"}]}}
JSON
}
step() { printf '{"at": "2026-01-01T00:00:30Z", "instance": "%s", "message": "m1", "what": %s}' "$1" "$2"; }
sent=$(step shop '"send", "address": "TCP://store:4022"')

@test "timelines: the first failure gets the hints of check-history before the likely cause, also in reports" {
    shop_and_store '{"at": "2026-01-01T00:00:05Z", "event": "link-down", "from": "shop", "to": "store"},'
    run -1 conform --timelines --cases own.jsonl --impl "$(always "{\"history\": [$sent]}")" --report json=r.json
    [[ $output == *'failure of own/one'*'passes with --network-timeout 60;'*'Likely cause'* ]]
    run -1 "$SSBROUTE" report merge r.json --report html=r.html --report junit=r.xml
    grep -q 'passes with --network-timeout 60' r.html
    grep -q 'passes with --network-timeout 60' r.xml
    run -0 conform --timelines --cases own.jsonl --impl "$(always "{\"history\": [$sent]}")" --network-timeout 60
    run -1 conform --timelines --cases own.jsonl --impl "$(always "{\"history\": [$(step shop '"expire"')]}")"
    shows 'Likely cause'
    shows_not 'hint|network-timeout'
}

@test "timelines: a line for a wrong step does not excuse a lost message" {
    shop_and_store ''
    local wrong delivers loses
    wrong=$(step shop '"delay"')
    delivers=$(always "{\"history\": [$wrong, $sent, $(step store '"deliver", "database": "Parts"')]}")
    loses=$(always "{\"history\": [$wrong]}")
    run -0 conform --timelines --cases own.jsonl --impl "$delivers" --update-known known.txt
    grep -qx 'violates own/one' known.txt
    run -1 conform --timelines --cases own.jsonl --impl "$loses" --known known.txt --report json=r.json
    shows 'change `violates own/one` to `misdelivers own/one`'
    shows 'the deliveries are wrong too: .*m1'
    check_report report r.json
    run -1 "$SSBROUTE" report merge r.json --report json=merged.json
    grep -q '"fails_deliveries": true' merged.json
    run -0 conform --timelines --cases own.jsonl --impl "$loses" --update-known known.txt
    grep -qx 'misdelivers own/one' known.txt
}

@test "timelines: --max-failures counts the answers that fail the list" {
    shop_and_store ''
    local case loses
    case=$(<own.jsonl)
    printf '%s\n' "$case" "${case/own\/one/own/two}" >own.jsonl
    loses=$(always "{\"history\": [$(step shop '"delay"')]}")
    list() { printf '%s\n' "complete timelines edition $1" "$2 own/one" "$2 own/two" >known.txt; }
    list 10 violates
    run -1 conform --timelines --cases own.jsonl --impl "$loses" --known known.txt --max-failures 1
    shows 'misdelivers own/one'
    shows_not 'own/two'
    list 9 violates
    run -0 conform --timelines --cases own.jsonl --impl "$loses" --known known.txt --max-failures 1
    list 10 misdelivers
    run -0 conform --timelines --cases own.jsonl --impl "$loses" --known known.txt --max-failures 1
    echo 'complete timelines edition 10' >known.txt
    run -1 conform --timelines --cases own.jsonl --impl "$router" --known known.txt --max-failures 1
    shows 'add `unsupported own/one`'
    shows_not 'own/two'
}

#!/usr/bin/env bats
# Derived timelines: which commands include them, what they catch, and how a failure is shown.

load conform

broker="python3 ${root@Q}/conformance/implementations/python/broker.py"
flawed="python3 ${here@Q}/test_implementations/flawed_broker.py"
rows=derived/timelines
example=$rows/replay/examples/2-network-route-to-a-specific-service/outgoing-order-parts
own_timers='{"acknowledgements": "at-once", "resend_after": [7, 200], "match_again_after": 20}'

@test "a bare run has the golden timelines and then the listed rows and replays" {
    conform --timelines --list --no-derived >golden.txt
    run -1 grep derived/ golden.txt
    diff <(conform --timelines --list) <(cat golden.txt "$root/conformance/generation/timelines/rows.txt" "$root/conformance/replay/replays.txt")
    run -0 conform --timelines --list --filter DYNAMIC-1
    shows "^$rows/requesting/"
    shows_not "^$rows/idle/"
}

@test "the manual explains every word of an id" {
    local word
    for word in $(cut -d/ -f3- "$root/conformance/generation/timelines/rows.txt" | sed -E 's/then-//; s/-at-(sender|receiver|neighbors)|[/+]/ \1 /g' | tr ' ' '\n' | sort -u); do
        grep -qF -e "\`$word\`" -e "\`${word%-at-forwarder}\`" "$root/conformance/timelines.md" || { echo "missing: $word"; return 1; }
    done
    for word in $(sed 's|.*/||' "$root/conformance/replay/replays.txt" | tr + '\n' | sed -E 's/^(route|database|identifier)[0-9]+-//' | sort -u); do
        grep -qE "[\`-]$word\`" "$root/conformance/timelines.md" || { echo "missing: $word"; return 1; }
    done
}

@test "the simulator conforms, with one history and with all" {
    run -0 conform --timelines --filter 'derived/*' --shard 1/2 --impl "${SSBROUTE@Q} serve --sample 1"
    shows ': ([0-9]{3,}) cases, \1 conforms$'
    run -0 conform --timelines --filter 'derived/*' --shard 2/2 --impl "${SSBROUTE@Q} serve"
    shows ': ([0-9]{3,}) cases, \1 conforms$'
}

@test "cases prints them on request, and conform reads them" {
    run -2 "$SSBROUTE" cases --timelines --filter "$rows/outrun/no-fault*few"
    "$SSBROUTE" cases --timelines --derived --filter "$rows/outrun/*few" >cases.jsonl
    run -0 conform --timelines --cases cases.jsonl --impl "$broker"
    run -1 conform --timelines --cases cases.jsonl --impl "$broker --deviate last-acknowledgement-pins"
}

@test "an id names a timeline even if the suite does not list it" {
    local id=$rows/unreachable/restart-at-sender+replies+one-database+twice+flapping+idle-day
    run -1 grep -x "$id" "$root/conformance/generation/timelines/rows.txt"
    run -0 conform --timelines --filter "$id" --impl "$broker"
    shows ' 1 case, 1 conforms$'
    run -0 "$SSBROUTE" simulate --case "$id"
    shows 'w is down'
    run -2 conform --timelines --filter "$rows/idle/failover-at-sender" --impl "$broker"
}

@test "the id of an unlisted replay works in filters, simulate, cases and lists" {
    local id=$example/long-name+plain+route2-local+name-case
    run -1 grep -x "$id" "$root/conformance/replay/replays.txt"
    run -0 conform --timelines --filter "$id" --impl "$broker"
    shows ' 1 case, 1 conforms$'
    run -0 "$SSBROUTE" simulate --case "$id"
    shows 'OrderPartsRoute .* leads to LOCAL now'
    "$SSBROUTE" cases --timelines --derived --filter "$id" >cases.jsonl
    run -1 conform --timelines --cases cases.jsonl --impl "$broker --deviate cache-folds-case"
    printf '%s\n' 'complete timelines edition 11' "violates $id" "violates $example/route9-local" >known.txt
    run -1 conform --timelines --filter 'timelines/order/*' --impl "$broker" --known known.txt
    shows 'route9-local.: there is no such case'
    shows_not 'name-case'
    run -2 conform --timelines --filter "$example/route9-local" --impl "$broker"
}

@test "the failure of a replay begins with the routing decision" {
    run -1 conform --timelines --filter "$example/plain+route2-extended+name-space+name-case" --impl "$broker --deviate cache-folds-case"
    [[ $(head -n 22 <<<"$output") == *"m2, from"*"to 'OrderParts'"*'What the broker did with m2'*delayed*MATCH-2*'The routes of'*OrderPartsRoute*"m1 is sent"*"to 'oRDERpARTS'"* ]]
    shows "simplest failing replay.*: $example/name-case$"
}

@test "they catch bugs of size, overlap, locality and activity, also with declared timers" {
    local bug filter timers
    while read -r bug filter; do
        for timers in '{}' "$own_timers"; do
            run -1 conform --timelines --filter "$rows/$filter" --max-failures 1 --impl "$flawed --deviate $bug --parameters '$timers'"
            shows ' 1 violates$'
        done
    done <<END
retry-queue-of-100 unreachable/*burst
startup-enables-brokers */disable-at-sender*then-restart-at-sender*
delivers-local-duplicates unacknowledged/*one-instance*
traffic-starves-the-forwarder held-at-forwarder/*+trickle*
retries-16-services unreachable/*fan-out*
drops-routes-of-other-databases */route-dropped-*same-route-names
END
}

@test "a failure shows the simplest row and a reduced timeline" {
    run -1 conform --timelines --filter "$rows/unreachable/restart-at-sender+mirrored-initiator+mirrored-target+burst" \
        --impl "$broker --deviate queue-lost-at-restart" --report html=report.html
    shows '^Smallest failing timeline, reduced from .*burst:'
    shows "simplest failing row.*: $rows/[a-z]+/restart-at-sender(\\+few)?$"
    shows '"event": "instance-down"'
    shows_not 'twin|Payroll|"count"|mirror_role|seed|hint'
    [ "${#lines[@]}" -lt 60 ]
    grep -q 'Smallest failing timeline' report.html
    [ "$(grep -c '^<tr' report.html)" -lt 200 ]
}

@test "the route that decides by MATCH-4 is not marked as not taken" {
    run -1 conform --timelines --filter "$rows/replay/rules/dynamic-routing/outgoing/plain" --impl "$broker --deviate never-requests"
    shows 'MATCH-4'
    shows '^    [{].*"remote_service_name":"SQL/ServiceBroker'
    shows_not "not taken: this route is for 'SQL/ServiceBroker"
}

@test "the failure of a golden timeline is reduced too" {
    run -1 conform --timelines --max-failures 1 --impl "$broker --deviate queue-lost-at-restart"
    [[ ${lines[0]} == 'Smallest failing timeline, reduced from timelines/'* ]]
    shows '"event": "instance-down"'
    shows_not 'Inferred readings:|simplest failing'
}

@test "a crash during the reduction is reported" {
    cat >fragile.py <<'END'
import json, sys
for line in sys.stdin:
    if len(json.loads(line).get("timeline", {}).get("instances", [])) == 2 and '"instance-down"' not in line:
        sys.exit(1)
    print(line, end="", flush=True)
END
    run -1 conform --timelines --filter "$rows/unreachable/restart-at-sender+few" --impl "python3 fragile.py | $broker --deviate queue-lost-at-restart"
    shows '^Smallest failing timeline'
    shows 'On a smaller timeline, the implementation '
}

@test "a stale route gets no hint about the tolerance, and a backoff blames no routing rule" {
    run -1 conform --timelines --filter "$example/plain+route2-shortened" --impl "$broker --deviate cache-ignores-new-lifetime"
    shows_not '[-]-tolerance'
    run -1 conform --timelines --no-derived --max-failures 1 --impl "$broker --vary fails-during-backoff"
    shows 'passes with --network-timeout'
    shows 'the address is right'
    shows_not '^(MATCH|CHOOSE)-'
}

@test "a failure that does not recur is reported as such" {
    cat >once.py <<'END'
import json, os, sys
for line in sys.stdin:
    reply = json.loads(line)
    if len(reply.get("history", [])) > 20 and not os.path.exists("failed"):
        open("failed", "w").close()
        reply["history"] = []
    print(json.dumps(reply), flush=True)
END
    run -1 conform --timelines --filter "$rows/unreachable/restart-at-sender+few" --impl "$broker | python3 once.py" --report html=report.html
    shows "^The failure of $rows/unreachable/restart-at-sender.few did not recur"
    shows 'fixed seed'
    shows_not 'Smallest failing'
    grep -q 'did not recur' report.html
}

@test "shards merge, and a report omits the histories that conform" {
    local shard
    for shard in 1 2; do
        run conform --timelines --filter "$rows/held-at-forwarder/no-fault*few" --shard "$shard/2" \
            --impl "$broker --deviate forwarder-loses-replies" --report "json=$shard.json"
    done
    check_report report 1.json 2.json
    run -1 "$SSBROUTE" report merge 1.json 2.json --report json=all.json
    python3 -c 'import json, sys
found = {(case["verdict"], bool(case["answers"])) for case in json.load(sys.stdin)["cases"]}
assert found == {("conforms", False), ("violates", True)}, found' <all.json
}

@test "known failures name derived timelines, and a list of edition 8 excuses only unsupported ones" {
    local selection=(--timelines --filter "$rows/held-at-forwarder/no-fault*few" --filter 'timelines/order/*')
    local wrong=(--impl "$broker --deviate forwarder-loses-replies")
    run -0 conform "${selection[@]}" "${wrong[@]}" --update-known known.txt
    grep -q "^violates $rows/" known.txt
    run -0 conform "${selection[@]}" "${wrong[@]}" --known known.txt
    run -0 conform --timelines --filter 'timelines/order/*' --no-derived "${wrong[@]}" --known known.txt
    run -1 conform "${selection[@]}" --impl "$broker" --known known.txt
    shows "remove .violates $rows/"

    printf '%s\n' 'complete timelines edition 8' 'unsupported timelines/order/*' >old.txt
    run -0 conform "${selection[@]}" --impl "$router" --known old.txt
    shows 'newer than the list'
    echo 'complete timelines edition 8' >old.txt
    run -1 conform "${selection[@]}" "${wrong[@]}" --known old.txt
}

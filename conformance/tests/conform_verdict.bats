#!/usr/bin/env bats
# The rules that decide whether a run passes, in conform, report merge and the exported harness.

load conform

stateful() { printf 'python3 %q %q' "$here/test_implementations/stateful.py" "$1"; }
harness() { python3 "$root/packaging/suite/harness.py" "$@"; }

# dropped_cases SERVICE...: cases.jsonl, with a message for each service that must be dropped.
dropped_cases() {
    local service optional
    for service; do
        optional=''
        [[ $service != optional* ]] || optional='"optional": "a test", '
        printf '{"id": "mine/%s", %s"permitted": [{"outcome": "drop"}], "contested": [], "scenario": %s}\n' "$service" "$optional" \
            '{"instance": {"databases": [{"name": "msdb", "is_broker_enabled": false}]}, "message": {"to_service_name": "'"$service"'"}}'
    done >cases.jsonl
}

# all_judges STATUS FLAW: conform, a merge of its report and the harness exit with this status on cases.jsonl.
all_judges() {
    run "-$1" conform --cases cases.jsonl --impl "$(stateful "$2")" --report json=r.json
    run "-$1" "$SSBROUTE" report merge r.json
    run "-$1" harness cases.jsonl sh -c "$(stateful "$2")"
}

@test "a crash on an optional case is excused only if the case causes it alone" {
    dropped_cases required optional last
    all_judges 0 crash
    all_judges 0 crash-on-even-turns
    all_judges 1 crash-after-required
    run -1 conform --cases cases.jsonl --impl "$(stateful crash-after-required)"
    shows 'optional, but did not fail like this in 30 requests on its own'
}

@test "a second reply to the last request fails" {
    dropped_cases required
    all_judges 0 none
    all_judges 1 last-twice
}

@test "an adapter gets Tokyo's time zone in place of UTC, from conform and from the harness" {
    dropped_cases required
    mkdir -p zones/Asia
    local logging
    logging="echo \$TZ >>zones.log; $(stateful none)"
    zones_for() {
        rm -f zones.log
        env "$@" TZDIR="$PWD/zones" "$SSBROUTE" conform --cases cases.jsonl --impl "$logging" >/dev/null
        env "$@" TZDIR="$PWD/zones" python3 "$root/packaging/suite/harness.py" cases.jsonl sh -c "$logging" >/dev/null
        sort -u zones.log
    }
    [ "$(zones_for -u TZ)" = JST-9 ]
    touch zones/Asia/Tokyo
    [ "$(zones_for TZ=Etc/UTC)" = Asia/Tokyo ]
    [ "$(zones_for TZ=EST5)" = EST5 ]
}

@test "a changed answer to a reading fails until the list is updated, unless the profile declares it" {
    local cases=(--filter readings/expiry-instant) live="$router --reading expiry-instant=live"
    run -0 conform "${cases[@]}" --impl "$router" --update-known known.txt
    run -1 conform "${cases[@]}" --impl "$live" --known known.txt --report json=r.json
    shows 'known.txt:2: change `reading expiry-instant=expired .*` to `reading expiry-instant=live '
    run -1 "$SSBROUTE" report merge r.json
    echo '{"readings": {"expiry-instant": "live"}}' >profile.json
    run -0 conform "${cases[@]}" --impl "$live" --known known.txt --profile profile.json
    run -0 conform "${cases[@]}" --impl "$live" --update-known known.txt --report json=r.json
    run -1 conform "${cases[@]}" --impl "$router" --known known.txt
    check_report report r.json
}

@test "an update with some exported derived cases keeps the lines of the others" {
    "$SSBROUTE" cases --filter 'derived/examples/2-*/outgoing-order-parts/*' >family.jsonl
    head -n 1 family.jsonl >cases.jsonl
    echo "violates $(tail -n 1 family.jsonl | cut -d '"' -f 4)" | tee before.txt >known.txt
    run -0 conform --cases cases.jsonl --impl "$router" --update-known known.txt
    grep -qxFf before.txt known.txt
}

@test "a run that does not ask every case fails, and changes no list" {
    dropped_cases required optional-1 last
    local once
    once="[ ! -e gone ] || exit 4; $(stateful crash) || touch gone"
    run -1 conform --cases cases.jsonl --optional --impl "$once" --update-known known.txt
    shows 'known.txt was not updated, because some cases were not asked'
    [ ! -e known.txt ]
    rm gone
    printf 'crash mine/%s\n' optional-1 last >known.txt
    run -1 conform --cases cases.jsonl --optional --impl "$once" --known known.txt --report json=r.json
    run -1 "$SSBROUTE" report merge r.json
}

@test "a run that declines only cases newer than its list fails, and so does its report" {
    echo 'complete decisions edition 7' >known.txt
    run -1 conform --deduplication --impl "$(always '{"unsupported": "all"}')" --known known.txt --report json=r.json
    run -1 "$SSBROUTE" report merge r.json
    shows '^failed; nothing tested'
    check_report report r.json
}

@test "a later process is judged at the level of the first" {
    local broker="python3 ${root@Q}/conformance/implementations/python/broker.py" cases=(--timelines --filter '*/order/early-message-is-held-back')
    run -0 conform "${cases[@]}" --impl "$broker --deliveries-only"
    run -1 conform "${cases[@]}" --impl "[ ! -e started ] || exec $broker --deliveries-only; touch started; $broker"
    shows '^level: steps'
}

#!/usr/bin/env bats
# ssbroute check-history on recordings with real timers: early ends, clock skew and dead connections.

load commands

# Times are MM:SS.
link() { printf '{"at": "2026-01-01T00:%sZ", "event": "link-%s", "from": "shop", "to": "store"}' "$1" "$2"; }
send() { printf '{"at": "2026-01-01T00:%sZ", "event": "send", "message": "m1", "conversation": "c1"}' "$1"; }
advance() { printf '{"at": "2026-01-01T00:%sZ", "event": "advance"}' "$1"; }
sent() { printf '{"at": "2026-01-01T00:%sZ", "instance": "shop", "message": "m1", "what": "send", "address": "TCP://store:4022"}' "$1"; }
received() { printf '{"at": "2026-01-01T00:%sZ", "instance": "store", "message": "m1", "what": "deliver", "database": "Parts"}' "$1"; }

# record EVENTS STEPS
record() {
    cat >recording.json <<JSON
{"timeline": {"start": "2026-01-01T00:00:00Z", "parameters": {"acknowledgements": "by-event"},
  "instances": [
    {"name": "shop", "instance": {"databases": [
      {"name": "Shop", "services": ["Orders"], "routes": [{"name": "Out", "address": "TCP://store:4022"}]}, {"name": "msdb"}]}},
    {"name": "store", "instance": {"addresses": ["TCP://store:4022"], "databases": [
      {"name": "Parts", "services": ["Stock"]}, {"name": "msdb", "routes": [{"name": "Local", "address": "LOCAL"}]}]}}],
  "conversations": [{"id": "c1", "instance": "shop", "database": "Shop", "from_service_name": "Orders", "to_service_name": "Stock"}],
  "events": [$1]},
 "history": [$2]}
JSON
}

@test "a recording that is too short is inconclusive, and recording until the named time rejects the loss" {
    local events option
    events="$(send 00:10), $(link 00:10 down), $(link 00:20 up)"
    for option in --level=steps --level=deliveries --merge-logs; do
        record "$events" "$(sent 00:10)"
        run -1 ssbroute check-history "$option" recording.json
        # The repair at 20 seconds, the longest wait of 64, and 90 more.
        contains inconclusive '1 message sent, 1 not delivered' 'too short' m1 'until 2026-01-01T00:02:54Z'
        run -0 ssbroute check-history "$option" --no-strict --json - <recording.json
        contains '"verdict":"inconclusive"' '"sent":1,"undelivered":1,"too_short":{"message":"m1","record_until":"2026-01-01T00:02:54Z"}'
        record "$events, $(advance 02:54)" "$(sent 00:10)"
        run -1 ssbroute check-history "$option" recording.json
        contains incomplete ACK-1
        [[ $output != *hint* ]]
    done
}

@test "a recording that ends before an acknowledgement is due is inconclusive" {
    local acknowledge='{"at": "2026-01-01T00:00:10Z", "event": "acknowledge", "message": "m1"}'
    record "$(send 00:10), $acknowledge" "$(sent 00:10), $(received 00:10)"
    run -1 ssbroute check-history recording.json
    # The event at 10 seconds, 90 more, and the tolerance.
    contains inconclusive 'whether m1 is acknowledged; record until 2026-01-01T00:01:41Z'
    record "$(send 00:10), $acknowledge, $(advance 01:41)" "$(sent 00:10), $(received 00:10)"
    run -1 ssbroute check-history recording.json
    contains incomplete 'an acknowledgement was due'
}

@test "a recording without messages is inconclusive" {
    record "$(advance 10:00)" ""
    run -1 ssbroute check-history recording.json
    contains inconclusive '0 messages sent' 'tests nothing'
    run -0 ssbroute check-history --no-strict recording.json
}

@test "--no-strict does not excuse a wrong step" {
    record "$(send 00:10)" "$(received 00:10)"
    run -1 ssbroute check-history --no-strict recording.json
    contains 'not permitted'
}

@test "a short recording of a delivery is conclusive, and so is a broken path after a quiet period" {
    record "$(send 00:10)" "$(sent 00:10), $(received 00:10)"
    prints $'permitted\n1 message sent, 0 not delivered' ssbroute check-history recording.json
    record "$(send 00:10), $(link 00:10 down), $(advance 02:44)" "$(sent 00:10)"
    prints $'permitted\n1 message sent, 1 not delivered' ssbroute check-history --strict recording.json
}

@test "clock skew gets a hint at the tolerance, with which the logs are merged again" {
    record "$(send 00:10)" "$(received 00:07), $(sent 00:10)"
    run -1 ssbroute check-history --merge-logs recording.json
    contains 'not permitted' 'hint: the history passes with --tolerance 10;' 'if your clocks can differ that much'
    [[ $output != *--network-timeout* ]]
    run -0 ssbroute check-history --merge-logs --tolerance 10 recording.json
}

@test "a write to a dead connection gets a hint for each option that permits it" {
    record "$(link 00:05 down), $(send 00:30)" "$(sent 00:30)"
    run -1 ssbroute check-history recording.json
    contains 'not permitted' 'passes with --network-timeout 60;'
    [[ $output != *--tolerance* ]]
    record "$(send 00:10), $(link 00:10 down)" "$(sent 00:10), $(sent 00:14)"
    run -1 ssbroute check-history --json recording.json
    contains '"permitted_with":[{"tolerance":10,"network_timeout":0},{"tolerance":1,"network_timeout":60}]'
}

@test "a hint names both options if neither is enough, and none if they do not help" {
    record "$(link 00:05 down), $(send 00:30), $(link 00:50 up)" "$(sent 00:30), $(sent 01:20), $(received 01:23)"
    run -1 ssbroute check-history recording.json
    contains 'passes with --tolerance 10 --network-timeout 60;'
    record "$(send 00:10)" "$(received 00:10)"
    run -1 ssbroute check-history recording.json
    [[ $output != *hint* ]]
}

@test "a history that cannot be judged again gets the options to try" {
    record "$(send 00:10)" "$(sent 00:07), {"
    run -1 ssbroute check-history recording.json
    contains 'not permitted at /history/0' 'not tried' '--tolerance 10' '--network-timeout 60'
    run -1 ssbroute check-history --json recording.json
    contains '"not_tried":["--tolerance 10","--network-timeout 60"]'
    record "$(send 00:10)" "$(received 00:10)"
    run -1 ssbroute check-history recording.json
    [[ $output != *'not tried'* ]]
}

# bats test_tags=long
@test "an oversized string is reported without parsing it" {
    oversized() {
        # A sanitizer reserves more than that for itself.
        if [ "${SANITIZE:-none}" = none ]; then ulimit -v 2000000; fi
        { printf '{"timeline": "'; head -c 270M /dev/zero | tr '\0' x; } | ssbroute check-history -
    }
    run -2 oversized
    contains "larger than the limit of 256 MB"
}

@test "a log without its timeline is named as such" {
    sent 00:10 >shop.jsonl
    refused "shop.jsonl: the file is a broker's log without its timeline" ssbroute check-history shop.jsonl
}

@test "a loss that no rule forbids is inconclusive, and the output says why" {
    record "$(send 00:10), $(link 00:10 down), $(link 00:20 up), $(advance 10:00)" "$(sent 00:10)"
    sed -i 's/"acknowledgements": "by-event"/"resend_after": []/' recording.json
    run -1 ssbroute check-history recording.json
    contains inconclusive 'm1 may be lost' 'because resending is off'
    run -0 ssbroute check-history --no-strict --json recording.json
    contains '"verdict":"inconclusive"' '"unexplained":{"message":"m1","reason":"resending is off'
}

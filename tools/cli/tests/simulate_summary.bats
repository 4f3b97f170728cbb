#!/usr/bin/env bats
# Tests the causes that simulate and trace-route report, on variations of the guide's timeline. A sender retries after 4, 12, 28, 60 and
# 124 seconds, and matches a delayed message again every 60 seconds.

load commands

guid=aaaaaaaa-aaaa-4aaa-8aaa-aaaaaaaaaaaa

# vary [PYTHON]: writes the guide's timeline to timeline.json, after the statements have changed it.
vary() {
    python3 - "$BATS_TEST_DIRNAME/../../../docs/guide/over-time.md" >timeline.json <<PYTHON
import json, sys
timeline = json.loads(open(sys.argv[1]).read().split("## Timelines")[1].split(chr(96) * 3 + "json")[1].split(chr(96))[0])
shop, depot = (one["instance"] for one in timeline["instances"])
(sales, _), (parts, msdb), events = shop["databases"], depot["databases"], timeline["events"]
route, conversation, guid = sales["routes"][0], timeline["conversations"][0], "$guid"
def at(time, event, **members): events.append({"at": f"2026-01-01T00:{time}Z", "event": event, **members})
${1:-}
events.sort(key=lambda event: event["at"])
print(json.dumps(timeline))
PYTHON
}

# summarizes PYTHON TEXT...: asserts that the summary has the texts in order, with and without --all.
summarizes() {
    local option
    vary "$1"
    for option in --all --sample=0; do
        run -0 ssbroute simulate "$option" timeline.json
        output=$(sed -n '/^m1[-0-9]*: /,$p' <<<"$output")
        echo "$output"
        contains "${@:2}"
    done
}

@test "the guide's timeline delivers its message" {
    summarizes ''
    [ "$output" = 'm1: delivered after 12 s' ]
}

@test "a drop is explained by the rule that applied" {
    local named='route.update(remote_service_name="Stock", broker_instance=guid)'
    summarizes "$named" "depot  dropped, because no database has broker identifier $guid (LOCATE-1)"
    summarizes "$named; msdb['service_broker_guid'] = guid" 'database msdb has broker identifier' 'no service Stock'
    summarizes 'msdb["routes"][0].update(remote_service_name="Stock", broker_instance=guid)' "no database has broker identifier $guid"
    summarizes "$named; parts.update(service_broker_guid=guid, is_broker_enabled=False); msdb['services'] = ['Stock']" 'Parts' ENABLED-1
    summarizes 'parts["services"] = []' 'no database has service Stock (CHOOSE-5)'
    summarizes 'parts["is_broker_enabled"] = False' 'database Parts has its broker disabled' ENABLED-1
    summarizes 'msdb["is_broker_enabled"] = False' 'database msdb has its broker disabled' ENABLED-3
    summarizes 'msdb["routes"][0]["address"] = "TCP://other:4022"' 'forwarding is disabled (FORWARD-1)'
}

@test "a delay is explained by the rule that applied" {
    summarizes 'sales["routes"] = []' 'shop  delayed, because no route in Sales matches service Stock (MATCH-7)'
    summarizes 'route["lifetime"] = "2025-01-01T00:00:00Z"' 'no unexpired route in Sales'
    summarizes 'route["address"] = "TRANSPORT"' TRANSPORT-2
    summarizes 'sales["is_broker_enabled"] = False' 'database Sales' ENABLED-2
    local dynamic='route["remote_service_name"] = "SQL/ServiceBroker/BrokerConfiguration"'
    summarizes "$dynamic; events.pop()" 'delayed, because' MATCH-4
    summarizes "$dynamic" '(MATCH-7); a route request is pending'
}

@test "an unreachable address is explained" {
    summarizes 'del depot["addresses"]' 'TCP://depot:4022 cannot be reached, because no instance lists it in "addresses"'
    summarizes 'del shop["addresses"]' 'delivered after 12 s' 'not acknowledged' TCP://shop:4022 '"addresses"'
    summarizes 'route["address"] = "TCP://localhost:4022"' 'this instance does not list it'
    summarizes 'del events[2]' 'because depot is down'
    summarizes 'route["address"] = "TCP://group:4022"
timeline["instances"][1]["mirrored_databases"] = [{"name": "Parts", "mirror_role": "mirror", "listener": "TCP://group:4022"}]' 'no principal has that listener'
}

@test "both partners of a mirrored route are reported" {
    summarizes 'route.update(remote_service_name="Stock", broker_instance=guid, mirror_address="TCP://spare:4022"); del events[2]' \
        'TCP://depot:4022 does not answer, because depot is down' 'TCP://spare:4022 does not answer' '"addresses"'
}

@test "the cause is that of the last attempt, even if the history omits it as a repetition" {
    summarizes 'at("00:05", "link-down", **{"from": "shop", "to": "depot"})' 00:01:00Z 'because the link to depot is down' 00:02:04Z
    [[ $output != *advance* ]]
}

@test "a timeline that ends between a change and the next retry suggests advance" {
    summarizes 'events.pop()' 'still waiting' 00:00:04Z 'the timeline ends before the next retry at 2026-01-01T00:00:12Z' '"advance"'
}

@test "no retry is announced unless it will happen" {
    summarizes 'parts["services"] = []; timeline["parameters"] = {"resend_after": []}' 'not delivered' dropped
    [[ $output != *retry* ]]
    summarizes 'conversation["lifetime_seconds"] = 5' 'not delivered' 'depot is down' 'lifetime expired'
    [[ $output != *retry* ]]
    summarizes 'conversation["lifetime_seconds"] = 11; events.pop()' 'still waiting'
    [[ $output != *retry* ]]
    summarizes 'events.pop(); at("00:05", "identifier-changed", instance="shop", database="Sales", service_broker_guid=guid)' 'not delivered'
    [[ $output != *retry* ]]
}

@test "messages without any step are summarized" {
    summarizes 'events[0]["instance"] = "shop"; events[1]["count"] = 2' 'm1-1: still waiting' 'shop is down' 'm1-2: still waiting'
    summarizes 'events[1]["sent_by"] = "target"' 'm1: not sent'
}

# bats test_tags=diagnosis
@test "trace-route names the cause" {
    vary 'del depot["addresses"]'
    run -1 ssbroute trace-route timeline.json
    contains 'cause: no instance lists it in "addresses"'
}

# bats test_tags=diagnosis
@test "--what-if reports the conversations that it cannot check" {
    vary 'timeline["conversations"].append({**conversation, "id": "c2", "to_service_name": "Missing"})'
    run -1 --separate-stderr ssbroute trace-route --json --what-if link-down timeline.json
    [ "$output" = '{"link":["shop","depot"],"stops":[{"conversation":"c1"}]}' ]
    [[ $stderr == 'ssbroute: conversation c2: not checked: it already fails'* ]]
    vary 'route["address"] = "LOCAL"; sales["services"].append("Stock")'
    prints 'no conversation uses a link between instances' ssbroute trace-route --what-if link-down timeline.json
}

# bats test_tags=diagnosis
@test "--what-if warns that it ignores --to" {
    vary
    run -0 --separate-stderr ssbroute trace-route --what-if link-down --to Other timeline.json
    contains 'shop - depot: stops c1'
    [[ $stderr == *'--to: ignored'* ]]
}

# bats test_tags=diagnosis
@test "--what-if refuses to run if the input has no conversation" {
    vary 'timeline.update(conversations=[], events=[])'
    run -2 --separate-stderr ssbroute trace-route --what-if link-down timeline.json
    [ -z "$output" ]
    [[ $stderr == *'nothing was checked, because the input has no conversation'* ]]
}

# bats test_tags=diagnosis
@test "--what-if uses the links at the time of --at" {
    vary 'at("02:00", "link-down", **{"from": "shop", "to": "depot"})'
    run -0 ssbroute trace-route --what-if link-down --at 2026-01-01T00:01:00Z timeline.json
    contains 'shop - depot: stops c1'
}

# bats test_tags=diagnosis
@test "options for scripts are not silently ignored for a timeline" {
    vary
    for option in --alias=x=shop --database=Sales --database-for=timeline.json=Sales --now=2026-01-01T00:00:00Z --lenient; do
        run -0 --separate-stderr ssbroute simulate "$option" timeline.json
        [[ $stderr == *"${option%%=*}: ignored"* ]]
    done
}

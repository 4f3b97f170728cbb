#!/usr/bin/env bats
# ssbroute simulate, trace-route and check-history, run as their users run them.

load commands

golden=$BATS_TEST_DIRNAME/../../../golden/timelines

# A timeline of a conversation from here by a forwarder to a target; with the events given.
timeline() {
    cat <<JSON
{"start": "2026-01-01T00:00:00Z", "parameters": {"resend_after": []},
 "instances": [
  {"name": "here", "instance": {"addresses": ["TCP://here.example:4022"], "databases": [
    {"name": "Shop", "service_broker_guid": "0f0e0d0c-0b0a-0908-0706-050403020100", "services": ["Orders"], "routes": [
      {"name": "ToMiddle", "remote_service_name": "OrderParts", "address": "TCP://middle.example:4022"}]},
    {"name": "msdb", "routes": [{"name": "AutoCreatedLocal", "address": "LOCAL"}]}]}},
  {"name": "middle", "instance": {"addresses": ["TCP://middle.example:4022"], "is_message_forwarding_enabled": true,
    "databases": [{"name": "msdb", "routes": [
      {"name": "Forward", "remote_service_name": "OrderParts", "address": "TCP://there.example:4022"}]}]}},
  {"name": "there", "instance": {"addresses": ["TCP://there.example:4022"], "databases": [
    {"name": "Parts", "service_broker_guid": "5fb8d92b-ed69-4c80-afbb-2aa6a7d3cb2d", "services": ["OrderParts"],
     "routes": [{"name": "Back", "remote_service_name": "Orders", "address": "TCP://middle.example:4022"}]},
    {"name": "msdb", "routes": [{"name": "AutoCreatedLocal", "address": "LOCAL"}]}]}}],
 "conversations": [{"id": "c1", "instance": "here", "database": "Shop", "from_service_name": "Orders",
                    "to_service_name": "OrderParts"}],
 "events": [$1]}
JSON
}
send='{"at": "2026-01-01T00:00:00Z", "event": "send", "message": "m1", "conversation": "c1"}'

# The two histories of a message to a service that two targets have.
two_targets() {
    python3 - "$golden/picked-identifier.json" <<'PYTHON'
import json, sys
group = json.load(open(sys.argv[1]))
timeline = group["timeline"]
timeline["events"] = [{"at": "2026-01-01T00:00:00Z", "event": "send", "message": "m1", "conversation": "c1"}]
print(json.dumps(timeline))
PYTHON
}

@test "a message is told hop by hop, with table, rules, and what it waits for" {
    timeline "$send" >timeline.json
    run --separate-stderr ssbroute simulate timeline.json
    show
    [ "$status" -eq 0 ]
    contains m1 here "sent to TCP://middle.example:4022" "sys.routes of Shop: SCOPE-1 MATCH-2 CHOOSE-3 SEND-1" \
        middle "forwarded to TCP://there.example:4022" "sys.routes of msdb" FORWARD-2 \
        there "delivered to database Parts" there "acknowledgement: sent to" middle "acknowledgement: dropped" MATCH-7 \
        "m1: delivered immediately"
}

@test "each message ends with what became of it" {
    timeline "$send, {\"at\": \"2026-01-01T00:00:50Z\", \"event\": \"send\", \"message\": \"reply\", \"conversation\": \"c1\", \"sent_by\": \"target\"}" |
        sed 's/"resend_after": \[\]/"resend_after": [20]/' >timeline.json
    run ssbroute simulate timeline.json
    contains "m1: delivered immediately, arrived again 2 times, but not acknowledged" \
        "middle  acknowledgement: dropped, because no route in msdb matches service Orders" \
        "reply: still waiting" "middle  delayed, because no route in msdb matches service Orders"
}

@test "what happens to the network stands among the rest, and in the picture" {
    timeline "$send, {\"at\": \"2026-01-01T00:00:20Z\", \"event\": \"link-down\", \"from\": \"here\", \"to\": \"middle\"},
        {\"at\": \"2026-01-01T00:00:30Z\", \"event\": \"send\", \"message\": \"m2\", \"conversation\": \"c1\"}" >timeline.json
    run ssbroute simulate --diagram drawn.mmd timeline.json
    contains "there  delivered to database Parts" "the link between here and middle is down" "m2  here  TCP://middle.example:4022 cannot be reached"
    grep -q 'Note over i0,i1: the link between here and middle is down' drawn.mmd
}

# bats test_tags=diagnosis
@test "one conversation can be asked about" {
    timeline "$send, {\"at\": \"2026-01-01T00:00:00Z\", \"event\": \"send\", \"message\": \"n1\", \"conversation\": \"c2\"}" |
        sed 's/"conversations": \[/&{"id": "c2", "instance": "here", "database": "Shop", "from_service_name": "Orders", "to_service_name": "OrderParts"}, /' >timeline.json
    run ssbroute simulate --json --conversation c2 timeline.json
    [ "$status" -eq 0 ]
    [[ $output == *'"message":"n1"'* && $output != *'"message":"m1"'* ]]
    run ssbroute simulate --json --all timeline.json
    [ "${#lines[@]}" -eq 2 ]
    contains '"conversations":["c2"]' '"conversations":["c1"]'
    refused "--conversation c3: expected the id of a conversation" ssbroute simulate --conversation c3 timeline.json
}

# Two servers as people have them: a script each.
scripts() {
    cat >shop.sql <<'SQL'
CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER (AUTHENTICATION = WINDOWS);
CREATE DATABASE Shop;
GO
USE Shop;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://listener:4022';
SQL
    cat >store.sql <<'SQL'
CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER (AUTHENTICATION = WINDOWS);
CREATE DATABASE Store;
GO
USE Store;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
CREATE ROUTE ToOrders WITH SERVICE_NAME = 'Orders', ADDRESS = 'TCP://shop:4022';
SQL
}

# bats test_tags=diagnosis
@test "scripts of several servers are a network, and so is what import prints" {
    scripts
    run --separate-stderr ssbroute trace-route --instance shop=shop.sql --instance store=store.sql --alias listener=store \
        --from shop/Shop --to Stock
    show
    [ "$status" -eq 0 ]
    contains "message: delivered" "acknowledgement: delivered" "reply: delivered"
    ssbroute import --instance shop=shop.sql --instance store=store.sql >network.json
    run --separate-stderr ssbroute trace-route --from shop/Shop --to Stock network.json
    [ "$status" -eq 2 ]
    [[ $stderr == *'TCP://listener:4022 was not given'*'--alias listener:4022=store'* ]]
    run --separate-stderr ssbroute simulate --alias listener=store network.json
    [ "$status" -eq 0 ]
    [ "$output" = "nothing is sent" ]
    run --separate-stderr ssbroute trace-route network.json
    [ "$status" -eq 2 ]
    [[ $stderr == *'--conversation: the input has no conversation'* ]]
}

# bats test_tags=diagnosis
@test "the dialogs of a script are begun, and what waits in a queue is sent" {
    scripts
    printf '%s\n' GO "DECLARE @h uniqueidentifier;" "BEGIN DIALOG @h FROM SERVICE Orders TO SERVICE 'Stock';" >>shop.sql
    run --separate-stderr ssbroute simulate --instance shop=shop.sql --instance store=store.sql --alias listener=store
    contains "Stock from shop/Shop  store  delivered to database Store" "pinned to its target" "Stock from shop/Shop: delivered immediately"
    printf '%s\n' database_name,to_service_name,from_service_name,is_initiator,transmission_status Shop,Stock,Orders,1, Shop,Bills,Orders,0, >queue.csv
    run --separate-stderr ssbroute simulate --instance shop=shop.sql --instance shop=queue.csv
    [[ $status -eq 2 && $stderr == *'Stock from Shop: left out: cannot tell'* ]]
    echo 'USE Shop DROP ROUTE ToStock' >drop.sql
    run --separate-stderr ssbroute simulate shop.sql drop.sql queue.csv
    contains "Stock from Shop: still waiting"
    [[ $stderr == *'Bills from Shop: left out, because the input does not begin its conversation'* ]]
}

# bats test_tags=diagnosis
@test "what a broken link costs" {
    timeline '{"at": "2026-01-01T00:00:00Z", "event": "route-created", "instance": "middle", "database": "msdb",
        "route": {"name": "Back", "remote_service_name": "Orders", "address": "TCP://here.example:4022"}}' >timeline.json
    run ssbroute trace-route --what-if link-down timeline.json
    [ "$status" -eq 0 ]
    contains "here - middle: stops c1" "no message is lost" "middle - there: stops c1" "middle holds copies in memory"
    prints '{"link":["here","middle"],"stops":[{"conversation":"c1"}]}
{"link":["middle","there"],"stops":[{"conversation":"c1","copy_in_memory_of":"middle"}]}' ssbroute trace-route --json --what-if link-down timeline.json
    sed 's/"conversations": \[/&{"id": "c0", "instance": "here", "database": "Shop", "from_service_name": "Orders", "to_service_name": "OrderParts"}, /' timeline.json >alike.json
    run ssbroute trace-route --what-if link-down alike.json
    contains "here - middle: stops c0, c1" "middle - there: stops c0, c1"
}

@test "what waits is told with its status and the next try" {
    timeline "$send" | sed 's/"ToMiddle", "remote_service_name": "OrderParts"/"ToMiddle", "remote_service_name": "Other"/' >timeline.json
    run ssbroute simulate timeline.json
    contains "delayed, next retry at 2026-01-01T00:01:00Z" "MATCH-7 DELAY-1" "transmission_status, 9750"
}

@test "every permitted history is shown, each once" {
    two_targets >timeline.json
    run --separate-stderr ssbroute simulate --all timeline.json
    [ "$status" -eq 0 ]
    contains "History 1 of 2" "one.example" "History 2 of 2" "two.example"
    run --separate-stderr ssbroute simulate --all --json timeline.json
    [ "${#lines[@]}" -eq 2 ]
}

@test "the same seed shows the same history" {
    two_targets >timeline.json
    local first
    first=$(ssbroute simulate --sample 7 --json timeline.json)
    prints "$first" ssbroute simulate --sample 7 --json timeline.json
}

@test "a bound that is reached is told" {
    two_targets >timeline.json
    run --separate-stderr ssbroute simulate --all --states 2 timeline.json
    [ "$status" -eq 1 ]
    [[ $stderr == "ssbroute: more than 2 states can be reached"* ]]
    run --separate-stderr ssbroute simulate --all --histories 1 timeline.json
    [ "$status" -eq 1 ]
    [[ $stderr == "ssbroute: there are more than the 1 histories shown"* ]]
}

# bats test_tags=diagnosis,long
@test "a decision with too many ways is refused" {
    local routes='' number
    for number in {1..80}; do
        routes+="{\"name\": \"R$number\", \"address\": \"TCP://p$((number / 2)):1\", \"mirror_address\": \"TCP://m$number:1\"},"
    done
    timeline "$send" | sed "s|{\"name\": \"ToMiddle\", \"remote_service_name\": \"OrderParts\",|$routes {\"name\": \"Last\",|" >timeline.json
    run -2 ssbroute trace-route --reading identical-routes=one-representative timeline.json
    contains 'more than 1000000 ways'
    run -2 ssbroute simulate --all --reading identical-routes=one-representative timeline.json
    contains 'more than 1000000 ways' --sample
    printf '{"timeline": %s, "history": []}' "$(<timeline.json)" >recorded.json
    run -1 ssbroute check-history --level deliveries recorded.json
    contains inconclusive
    run -2 ssbroute check-history --level deliveries --reading identical-routes=one-representative recorded.json
    contains 'cannot tell' 'more than 1000000 ways'
}

@test "a reading over time and one of a decision can be fixed" {
    timeline "$send" >timeline.json
    run ssbroute simulate --reading forward-limit=only-lifetime --reading forwarding-inactive=delay timeline.json
    [ "$status" -eq 0 ]
    refused "--reading forward-limit=never: expected one of discards, only-lifetime" \
        ssbroute simulate --reading forward-limit=never timeline.json
    refused "--reading mood=good: expected ID=ANSWER" ssbroute simulate --reading mood=good timeline.json
}

@test "a history is drawn" {
    timeline "$send" >timeline.json
    ssbroute simulate --diagram drawn.mmd timeline.json
    grep -q 'i0->>i1: m1: send' drawn.mmd
    ssbroute simulate --diagram drawn.svg timeline.json
    python3 -c 'import sys, xml.dom.minidom; xml.dom.minidom.parse(sys.argv[1])' drawn.svg
    run --separate-stderr ssbroute simulate --diagram drawn.png timeline.json
    [ "$status" -eq 2 ]
}

@test "labels of a drawing stay inside of it, and below each other" {
    timeline "$send" | sed "s/m1/a message with a name that is longer than there is room for, &/; s/\"middle\"/\"an instance with quite a long name\"/" >timeline.json
    ssbroute simulate --diagram drawn.svg timeline.json
    python3 - drawn.svg <<'PYTHON'
import sys, xml.etree.ElementTree as xml
root = xml.parse(sys.argv[1]).getroot()
names, labels = ([text for text in root.iter("{http://www.w3.org/2000/svg}text") if text.get("class") == kind] for kind in ("name", "label"))
assert len(names) > 3 and len(labels) > 5, "nothing was broken, though 3 names and 5 labels are too long for a line"
# Roughly: letters and blanks are half as wide as they are high.
for text in names + labels:
    before = {"start": 0, "middle": 0.5}[text.get("text-anchor")]
    width = len(text.text) * 13 * 0.5
    left = float(text.get("x")) - before * width
    assert 0 <= left and left + width <= float(root.get("width")), text.text
heights = [float(text.get("y")) for text in labels]
assert heights == sorted(set(heights)) and heights[-1] < float(root.get("height"))
PYTHON
}

@test "a wrong timeline is refused with the place" {
    timeline "$send, {\"at\": \"2025-01-01T00:00:00Z\", \"event\": \"advance\"}" >timeline.json
    refused "timeline.json: /events/1/at: expected a time not before 2026-01-01T00:00:00Z" ssbroute simulate timeline.json
    timeline '{"at": "2026-01-01T00:00:00Z", "event": "explode"}' >timeline.json
    refused "timeline.json: /events/0/event: expected an event type" ssbroute simulate timeline.json
    refused "absent-file.json: " ssbroute simulate absent-file.json
}

# bats test_tags=diagnosis
@test "trace-route names the hop that is to blame" {
    timeline "" >timeline.json
    run --separate-stderr ssbroute trace-route timeline.json
    show
    [ "$status" -eq 1 ]
    contains "message: delivered" "acknowledgement: dropped, because of middle" "reply: waiting, because of middle"
}

# bats test_tags=diagnosis
@test "trace-route finds a ring" {
    timeline "" | sed 's/"Forward", "remote_service_name": "OrderParts", "address": "TCP:\/\/there/"Forward", "remote_service_name": "OrderParts", "address": "TCP:\/\/middle/' >timeline.json
    run ssbroute trace-route timeline.json
    [ "$status" -eq 1 ]
    contains "message: looping, because of middle" "reply: not sent"
}

# bats test_tags=diagnosis
@test "trace-route does not succeed if it could not check every path" {
    # 40 routes in each direction.
    many_paths() {
        local n
        echo "CREATE DATABASE Shop USE Shop CREATE SERVICE Orders ON QUEUE Q" >shop.sql
        echo "CREATE DATABASE Parts USE Parts CREATE SERVICE Stock ON QUEUE Q" >depot.sql
        echo 'CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER (AUTHENTICATION = WINDOWS)' | tee -a shop.sql >>depot.sql
        local options=(--instance shop=shop.sql --instance depot=depot.sql --from Shop --to Stock)
        for n in {1..40}; do
            echo "USE Shop CREATE ROUTE R$n WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://depot$n:4022'" >>shop.sql
            echo "USE Parts CREATE ROUTE R$n WITH SERVICE_NAME = 'Orders', ADDRESS = 'TCP://shop$n:4022'" >>depot.sql
            options+=(--alias "depot$n=depot" --alias "shop$n=shop")
        done
        ssbroute trace-route "${options[@]}"
    }
    run -1 many_paths
    [[ $output == *"too many paths"* ]]
}

# bats test_tags=diagnosis
@test "trace-route follows a conversation that is described" {
    timeline "" >timeline.json
    run ssbroute trace-route timeline.json --from there/Parts --to Orders --from-service OrderParts
    contains "message: waiting, because of middle"
    [ "$output" = "$(ssbroute trace-route timeline.json --from parts --to Orders --from-service OrderParts)" ]
    refused "--from there: the input has no such database" ssbroute trace-route timeline.json --from there --to Orders
    refused "--from msdb: several servers have this database" ssbroute trace-route timeline.json --from msdb --to Orders
    refused "--from, --to: give both options or neither" ssbroute trace-route timeline.json --to Orders
    refused "--at 2025-12-31T00:00:00Z: the time is before the start" ssbroute trace-route timeline.json --at 2025-12-31T00:00:00Z
    run ssbroute trace-route timeline.json --identifier x
    [ "$status" -eq 2 ]
}

# bats test_tags=diagnosis
@test "what comes back is for the service that began, the only one of its database" {
    timeline "" >timeline.json
    run ssbroute trace-route timeline.json --from here/Shop --to OrderParts
    contains "message: delivered" "acknowledgement: dropped, because of middle"
    sed 's/"services": \["Orders"\]/"services": ["Orders", "Bills"]/' timeline.json >two-services.json
    refused "--from-service: the database has 2" \
        ssbroute trace-route two-services.json --from here/Shop --to OrderParts
}

@test "a diagram that cannot be written leaves nothing printed" {
    ln -s /dev/full diagram.svg
    refused "diagram.svg: could not be written" ssbroute simulate --diagram diagram.svg "$golden/ring-of-three.json"
}

# bats test_tags=diagnosis
@test "a way there and back is found" {
    timeline '{"at": "2026-01-01T00:00:00Z", "event": "route-created", "instance": "middle", "database": "msdb",
        "route": {"name": "Back", "remote_service_name": "Orders", "address": "TCP://here.example:4022"}}' >timeline.json
    run ssbroute trace-route timeline.json
    [ "$status" -eq 0 ]
    contains "message: delivered" "acknowledgement: delivered" "reply: delivered"
    run ssbroute trace-route --json timeline.json
    [[ $output == '{"message":{"arrival":"delivered"'* ]]
}

# recorded HISTORY: a file with the timeline of two targets and the history.
recorded() { printf '{"timeline": %s, "history": [%s]}' "$(two_targets)" "$1"; }
all_delivered=$'\n1 message sent, 0 not delivered'
sends='{"at": "2026-01-01T00:00:00Z", "instance": "here", "message": "m1", "what": "send", "address": "tcp://TWO.example:4022"}'
delivers='{"at": "2026-01-01T00:00:00Z", "instance": "two", "message": "m1", "what": "deliver", "database": "Parts"}'

@test "a message that could go and is never tried again is missing, with the rules that it goes by" {
    timeline '{"at": "2026-01-01T00:00:00Z", "event": "link-down", "from": "here", "to": "middle"}, '"$send"',
        {"at": "2026-01-01T00:00:10Z", "event": "link-up", "from": "here", "to": "middle"}, {"at": "2026-01-01T00:03:00Z", "event": "advance"}' >timeline.json
    printf '{"timeline": %s, "history": [%s]}' "$(cat timeline.json)" \
        '{"at": "2026-01-01T00:00:00Z", "instance": "here", "message": "m1", "what": "unreachable", "address": "TCP://middle.example:4022"}' >recorded.json
    run ssbroute check-history recorded.json
    [ "$status" -eq 1 ]
    contains "incomplete at /history/1" "missing:" "m1  here  sent to TCP://middle.example:4022" "SCOPE-1 MATCH-2 CHOOSE-3 SEND-1"
}

@test "a recorded history is permitted" {
    recorded "$sends, $delivers" >recorded.json
    prints "permitted$all_delivered" ssbroute check-history recorded.json
    prints '{"verdict":"permitted","sent":1,"undelivered":0}' ssbroute check-history --json recorded.json
}

@test "the first thing that is not permitted is told, and what would have been" {
    recorded "$sends, ${delivers/two/one}" >recorded.json
    run --separate-stderr ssbroute check-history recorded.json
    [ "$status" -eq 1 ]
    contains "not permitted at /history/1" m1 one "delivered" "permitted there:" m1 two "delivered"
}

@test "a step before its send suggests --merge-logs, which reports positions in the file" {
    recorded "$delivers, $sends" >recorded.json
    run -1 ssbroute check-history recorded.json
    contains "not permitted at /history/0" "use --merge-logs"
    prints "permitted$all_delivered" ssbroute check-history --merge-logs recorded.json
    recorded "${delivers/two/one}, $sends" >recorded.json
    run -1 ssbroute check-history recorded.json
    [[ $output != *--merge-logs* ]]
    recorded "$delivers, $delivers, $sends" >recorded.json
    run -1 ssbroute check-history --merge-logs --network-timeout 9 recorded.json
    contains "not permitted at /history/1" "network timeout 9 s"
}

@test "a recording has real times, and how late is too late can be said" {
    recorded "$sends, ${delivers/00Z/03Z}" >recorded.json
    prints "permitted (tolerance 5 s, network timeout 0 s)$all_delivered" ssbroute check-history --tolerance 5 recorded.json
    run ssbroute check-history recorded.json
    [ "$status" -eq 1 ]
    contains "not permitted at /history/1"
}

@test "check-history names the rule that a step breaks" {
    recorded "$sends, $delivers, $delivers" >recorded.json
    run -1 ssbroute check-history recorded.json
    contains "not permitted at /history/2" "ORDER-1: "
    run -1 ssbroute check-history --json recorded.json
    contains '"rules":["ORDER-1"]' '"reason":"'
}

@test "check-history names the reading that would permit a rejected history" {
    local step='{"at": "2026-01-01T00:00:00Z", "instance": "here", "message": "m1", "what": "drop"}'
    printf '{"history": [%s], "timeline": %s}' "$step" '{"start": "2026-01-01T00:00:00Z",
        "instances": [{"name": "here", "instance": {"databases": [{"name": "Shop", "routes": [{"name": "Local", "address": "LOCAL"}]}, {"name": "msdb"}]}}],
        "conversations": [{"id": "c1", "instance": "here", "database": "Shop", "from_service_name": "Orders", "to_service_name": "Missing"}],
        "events": [{"at": "2026-01-01T00:00:00Z", "event": "send", "message": "m1", "conversation": "c1"}]}' >recorded.json
    run -1 ssbroute check-history recorded.json
    [ "${lines[-1]}" = 'permitted only under other readings, such as absent-service-outgoing=drop' ]
    run -1 ssbroute check-history --json - < <(cat recorded.json)
    contains '"permitted_under":{"absent-service-outgoing":"drop"}'
    run -0 ssbroute check-history --no-strict --reading absent-service-outgoing=drop recorded.json
    recorded "$sends, $delivers, $delivers" >recorded.json
    run -1 ssbroute check-history recorded.json
    [[ $output != *'only under'* ]]
}

@test "a delayed message may await a request that a later principal made" {
    python3 - >recorded.json <<'PYTHON'
import json
def at(time): return f"2026-01-01T00:{time}Z"
def host(name, role):
    route = {"name": "Dynamic", "remote_service_name": "SQL/ServiceBroker/BrokerConfiguration", "address": "TCP://registry:4022"}
    shop = {"name": "Shop", "service_broker_guid": "0f0e0d0c-0b0a-0908-0706-050403020100", "services": ["Orders"], "routes": [route]}
    return {"name": name, "mirrored_databases": [{"name": "Shop", "mirror_role": role}],
            "instance": {"addresses": [f"TCP://{name}:4022"], "databases": [shop, {"name": "msdb"}]}}
def step(time, instance, message, what, **more): return {"at": at(time), "instance": instance, "message": message, "what": what, **more}
print(json.dumps({
    "timeline": {
        "start": at("00:00"), "instances": [host("a", "principal"), host("b", "mirror")],
        "conversations": [{"id": "c", "instance": "a", "database": "Shop", "from_service_name": "Orders", "to_service_name": "Parts"}],
        "events": [{"at": at("00:00"), "event": "send", "message": "m1", "conversation": "c"},
                   {"at": at("00:01"), "event": "send", "message": "m2", "conversation": "c"},
                   {"at": at("00:02"), "event": "request-ended", "instance": "a", "service": "Parts"},
                   {"at": at("00:23"), "event": "mirror-role", "instance": "b", "role": "principal"},
                   {"at": at("02:31"), "event": "mirror-role", "instance": "a", "role": "principal"},
                   {"at": at("07:31"), "event": "advance"}]},
    "history": [step("00:00", "a", "m1", "delay"), step("00:00", "a", "m1", "request-route", service="Parts"),
                step("00:01", "a", "m2", "delay"), step("01:02", "b", "m1", "request-route", service="Parts")]}))
PYTHON
    prints $'permitted\n2 messages sent, 2 not delivered' ssbroute check-history --reading waiting-for-a-request=request-end recorded.json
    run -1 ssbroute check-history recorded.json
    contains DYNAMIC-1
}

@test "check-history judges deliveries only, and says so" {
    recorded "$delivers" >recorded.json
    run -1 ssbroute check-history recorded.json
    prints "permitted (deliveries only)$all_delivered" ssbroute check-history --level deliveries recorded.json
    prints '{"verdict":"permitted","level":"deliveries","sent":1,"undelivered":0}' ssbroute check-history --level deliveries --json recorded.json
    recorded "" >recorded.json
    run -1 ssbroute check-history --level deliveries recorded.json
    contains "incomplete at /history/0 (deliveries only)"
    run -2 ssbroute check-history --level all recorded.json
}

@test "the history may stand before its timeline" {
    printf '{"history": [%s, %s], "timeline": %s}' "$sends" "$delivers" "$(two_targets)" >recorded.json
    prints "permitted$all_delivered" ssbroute check-history recorded.json
}

@test "a history that stops too early is incomplete" {
    recorded "$sends" >recorded.json
    run --separate-stderr ssbroute check-history --json recorded.json
    [ "$status" -eq 1 ]
    [[ $output == '{"verdict":"incomplete","place":"/history/1"'* ]]
}

@test "what is no recorded history is refused" {
    echo '{"timeline": {}}' >recorded.json
    refused "recorded.json: " ssbroute check-history recorded.json
    recorded '{"at": "2026-01-01T00:00:00Z", "instance": "here", "message": "m1", "what": "delay", "address": "x"}' >recorded.json
    refused "recorded.json: /history/0/address: not allowed in delay" ssbroute check-history recorded.json
    recorded "$sends" | head -c -20 >recorded.json
    refused "recorded.json: /history" ssbroute check-history recorded.json
    echo '{"timeline": {}, "timeline": {}}' >recorded.json
    refused "recorded.json: /timeline" ssbroute check-history recorded.json
    echo '[]' >recorded.json
    refused "recorded.json: expected an object with timeline and history" ssbroute check-history recorded.json
}

@test "every case of a golden group is told with its title, or one of them" {
    run --separate-stderr ssbroute simulate "$golden/ring-of-three.json"
    show
    [ "$status" -eq 0 ]
    contains timelines/ring-of-three/ring-of-three m1 "forwarded to"
    run --separate-stderr ssbroute simulate "$golden/changes.json"
    [ "$status" -eq 0 ]
    contains timelines/changes/reply-and-its-acknowledgement m1 timelines/changes/database-moved-to-another-host m1
    run --separate-stderr ssbroute simulate --case link-down-for-a-while "$golden/changes.json"
    [ "$status" -eq 0 ]
    contains timelines/changes/link-down-for-a-while "cannot be reached"
    [[ $output != *database-moved-to-another-host* ]]
    run ssbroute simulate --case timelines/changes/link-down-for-a-while "$golden/changes.json"
    [ "$status" -eq 0 ]
}

@test "as JSON a golden group is a history a line, and each is one that the case permits" {
    ssbroute simulate --json "$golden/picked-identifier.json" >one.jsonl
    ssbroute simulate --json --all "$golden/example-5-two-targets.json" >all.jsonl
    python3 - "$golden" <<'PYTHON'
import json, sys
def permitted(group):
    cases = json.load(open(f"{sys.argv[1]}/{group}.json"))["cases"]
    return {f"timelines/{group}/{case['id']}": case["permitted"] for case in cases}
def observable(happening):
    return {name: value for name, value in happening.items() if name not in ("table", "rules", "again_at", "transmission_status")}
def told(file):
    return [(line["case"], [observable(one) for one in line["history"]]) for line in map(json.loads, open(file))]
golden = permitted("picked-identifier")
assert [case for case, _ in told("one.jsonl")] == list(golden)
assert all(history in golden[case] for case, history in told("one.jsonl"))
golden = permitted("example-5-two-targets")
for case, histories in golden.items():
    mine = [history for id, history in told("all.jsonl") if id == case]
    assert len(mine) == len(histories) and all(one in histories for one in mine), case
PYTHON
}

@test "a case that is not there is refused, and a diagram of several" {
    refused "--case gone: no such case in the input files" ssbroute simulate --case gone "$golden/changes.json"
    two_targets >timeline.json
    refused "--case gone: no such case in the input files" ssbroute simulate --case gone timeline.json
    refused "--diagram: a diagram shows one timeline" ssbroute simulate --diagram drawn.svg "$golden/changes.json"
    ssbroute simulate --diagram drawn.svg --case link-down-for-a-while "$golden/changes.json"
    [ -s drawn.svg ]
}

@test "--case without a file plays built-in timelines" {
    local id=timelines/changes/link-down-for-a-while
    prints "$(ssbroute simulate --case "$id" "$golden/changes.json")" ssbroute simulate --case "$id"
    prints "$(ssbroute simulate --json "$golden/failover.json")" ssbroute simulate --json --case 'timelines/failover/*'
    refused '--case gone: no such built-in case; `ssbroute conform --list --timelines`' ssbroute simulate --case gone
    refused "TIMELINE: no input; give a file or --case ID" ssbroute simulate
    refused "--case $id: timelines are not decisions; use \`ssbroute simulate --case\`" ssbroute decide --case "$id"
}

@test "the timeline and the failover in the help of simulate can be played" {
    ssbroute help simulate >help.txt
    sed -n '/^A minimal timeline:/,/^$/p' help.txt | tail -n +2 >minimal.json
    run -0 ssbroute simulate minimal.json
    contains "m1: delivered"
    run -0 ssbroute simulate --case "$(sed -n 's/^  \$ ssbroute simulate --case //p' help.txt)"
    contains "cannot be reached" "reports that it is the principal" "m2: delivered"
}

@test "serve answers timelines too" {
    local line
    line=$(printf '{"id": 1, "timeline": %s}' "$(two_targets)")
    run --separate-stderr ssbroute serve <<<"$line"
    [[ $output == '{"id":1,"histories":[[{"at"'* ]]
    run --separate-stderr ssbroute serve --sample 1 <<<"$line"
    [[ $output == '{"id":1,"history":[{"at"'* ]]
    run --separate-stderr ssbroute serve <<<'{"id": 1, "timeline": {"start": 1}}'
    [[ $output == '{"id":1,"error":"/start: expected a'* ]]
}

@test "simulate: a diagram on standard output is all that is printed" {
    local timeline=$BATS_TEST_DIRNAME/../../../docs/guide/failover.json
    "$SSBROUTE" simulate "$timeline" --diagram "$BATS_TEST_TMPDIR/history.svg"
    "$SSBROUTE" simulate "$timeline" --diagram - | cmp - "$BATS_TEST_TMPDIR/history.svg"
}

#!/usr/bin/env bats
# ssbroute lint, run as its users run it.

load ../../../cli/tests/commands

schemas=$BATS_TEST_DIRNAME/../../../../spec/schema

setup_file() { export now=2026-01-01T00:00:00Z; }

# One error, one warning, one note.
faulty() {
    cat >faulty.json <<'JSON'
{"databases": [
    {"name": "Sales", "services": ["Stock"], "routes": [
        {"name": "AutoCreatedLocal", "address": "LOCAL"},
        {"name": "NoScheme", "remote_service_name": "Orders", "address": "host2.example"},
        {"name": "Old", "remote_service_name": "Lines", "address": "TCP://host3.example:4022",
         "lifetime": "2025-01-01T00:00:00Z"},
        {"name": "Away", "remote_service_name": "Stock", "address": "TCP://host3.example:4022"}]},
    {"name": "msdb", "routes": [{"name": "AutoCreatedLocal", "address": "LOCAL"}]}]}
JSON
}
sound() { echo '{"databases": [{"name": "msdb", "routes": [{"name": "AutoCreatedLocal", "address": "LOCAL"}]}]}' >sound.json; }

lint() {
    run --separate-stderr ssbroute lint --now "$now" "$@"
    show
}

# json EXPRESSION: what Python makes of the output, whose JSON is `d`.
json() { python3 -c 'import json, sys; d = json.load(sys.stdin); print(eval(sys.argv[1]))' "$1" <<<"$output"; }

@test "each finding is told with severity, id, place, routes, rules and advice" {
    faulty
    lint faulty.json
    contains "error malformed-address Sales: NoScheme" "host2.example" "[DEFINE-6]" "advice: Use the format TCP://host:port" \
        "warning expired-route Sales: Old" "2025-01-01T00:00:00Z" "[EXPIRY-1, expiry-instant]" \
        "note network-route-hides-local-service Sales: Away" "'Stock'" \
        "1 error, 1 warning, 1 note"
    [ -z "$stderr" ]
}

@test "where there is nothing to find that is said" {
    sound
    lint sound.json
    [ "$status" -eq 0 ]
    [ "${lines[0]}" = "no findings" ]
    contains "were not checked"
}

@test "the exit status is 1 from the chosen severity on" {
    faulty
    lint faulty.json
    [ "$status" -eq 1 ]
    lint --ignore malformed-address faulty.json
    [ "$status" -eq 0 ]
    lint --ignore malformed-address --fail-on warning faulty.json
    [ "$status" -eq 1 ]
    lint --ignore malformed-address --ignore expired-route --fail-on warning faulty.json
    [ "$status" -eq 0 ]
    lint --ignore malformed-address --ignore expired-route --fail-on note faulty.json
    [ "$status" -eq 1 ]
    sound
    lint --fail-on note sound.json
    [ "$status" -eq 0 ]
}

@test "--ignore leaves findings out" {
    faulty
    lint --ignore expired-route faulty.json
    contains malformed-address network-route-hides-local-service
    [[ $output != *expired-route* ]]
    refused "--ignore expired: no diagnostic has this id" ssbroute lint --ignore expired faulty.json
    refused "--ignore invalid-input: problems in the input cannot be ignored" ssbroute lint --ignore invalid-input faulty.json
}

@test "--list tells what can be found, as the schema does" {
    run --separate-stderr ssbroute lint --list
    [ "$status" -eq 0 ]
    contains "empty-option " "error " "A route option is empty. (DEFINE-1)" "no-way-back "
    local listed
    listed=$(cut -d' ' -f1 <<<"$output")
    local told
    told=$(python3 -c 'import json, sys
print("\n".join(json.load(open(sys.argv[1]))["$defs"]["finding"]["properties"]["id"]["enum"]))' "$schemas/findings.schema.json")
    [ "$listed" = "$told" ]
    [ "$(wc -l <<<"$listed")" -gt 40 ]
}

@test "--format json prints the findings and the remarks" {
    faulty
    lint --format json faulty.json
    [ "$status" -eq 1 ]
    [ "$(json "[f['id'] for f in d['findings']]")" = "['malformed-address', 'expired-route', 'network-route-hides-local-service']" ]
    [ "$(json "d['findings'][0]['routes']")" = "[{'instance': '(local)', 'database': 'Sales', 'route': 'NoScheme'}]" ]
    [ "$(json "d['reported']")" = "[]" ]
}

@test "--format sarif prints a SARIF document" {
    faulty
    lint --format sarif faulty.json
    [ "$status" -eq 1 ]
    [ "$(json "d['version']")" = "2.1.0" ]
    [ "$(json "[r['level'] for r in d['runs'][0]['results']]")" = "['error', 'warning', 'note']" ]
    [ "$(json "d['runs'][0]['results'][0]['locations'][0]['physicalLocation']['artifactLocation']['uri']")" = faulty.json ]
}

@test "--soon chooses how soon is soon" {
    sed 's/2025-01-01/2026-01-11/' <(faulty; cat faulty.json) >soon.json
    lint soon.json
    [[ $output != *route-expires-soon* ]]
    lint --soon 10 soon.json
    contains "note route-expires-soon Sales: Old"
    lint --soon 9 soon.json
    [[ $output != *route-expires-soon* ]]
}

@test "several instances are told apart, and what is between them is found" {
    cat >a.json <<'JSON'
{"addresses": ["TCP://a.example:4022"], "databases": [
    {"name": "Sales", "services": ["Orders"], "routes": [
        {"name": "AutoCreatedLocal", "address": "LOCAL"},
        {"name": "StockRoute", "remote_service_name": "Stock", "address": "TCP://b.example:4022"}]},
    {"name": "msdb", "routes": [{"name": "AutoCreatedLocal", "address": "LOCAL"}]}]}
JSON
    cat >b.json <<'JSON'
{"addresses": ["TCP://b.example:4022"], "databases": [
    {"name": "Parts", "services": ["Stock"], "routes": [{"name": "AutoCreatedLocal", "address": "LOCAL"}]},
    {"name": "msdb", "routes": [{"name": "AutoCreatedLocal", "address": "LOCAL"}]}]}
JSON
    lint --instance A=a.json --instance B=b.json
    [ "$status" -eq 1 ]
    contains "error no-way-back B.Parts" "route StockRoute in database Sales on A" "'Orders'" TCP://a.example:4022
    lint a.json
    [ "$status" -eq 0 ]
}

@test "what the server would refuse is told as a remark, and counts" {
    cat >refused.sql <<'SQL'
USE Sales
CREATE ROUTE R WITH SERVICE_NAME = 'Orders', ADDRESS = 'host2.example'
SQL
    lint refused.sql
    [ "$status" -eq 1 ]
    [[ $stderr == *"refused.sql:2:"*"9744"* ]]
    [[ $output != *malformed-address* ]]
    lint --format json refused.sql
    [ "$status" -eq 1 ]
    [ -z "$stderr" ]
    [ "$(json "[r['line'] for r in d['reported'] if r['severity'] == 'error']")" = "[2]" ]
}

@test "what is only wrong if nothing else is there is no failure" {
    printf 'USE Sales\nDROP ROUTE R\nCREATE ROUTE R WITH ADDRESS = %s\n' "'TCP://host2.example:4022'" >unknown.sql
    lint unknown.sql
    [ "$status" -eq 0 ]
    lint --format json unknown.sql
    [ "$status" -eq 0 ]
    [ "$(json "[(r['line'], r['is_certain']) for r in d['reported'] if r['severity'] == 'error']")" = "[(2, False)]" ]
}

@test "what was assumed stands beside what was found" {
    echo "USE Sales CREATE ROUTE R WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://b:4022'" >a.sql
    echo 'USE Parts CREATE SERVICE Old ON QUEUE Q ([DEFAULT])' >b.sql
    lint --instance a=a.sql --instance b=b.sql
    contains "warning no-delivery-elsewhere a.Sales: R" "assumption for b: the Service Broker endpoint listens on port 4022"
    lint --format json --instance a=a.sql --instance b=b.sql
    [ "$(json "[a['id'] for a in d['findings'][0]['assumptions']]")" = "['routes-not-given', 'services-not-given', 'port-not-given']" ]
    echo 'USE Sales' >nothing.sql
    lint nothing.sql
    [ "$status" -eq 0 ]
    contains "no findings" "'Sales'" "routes were not given"
}

@test "--lenient takes it, and finds it" {
    cat >refused.sql <<'SQL'
USE Sales
CREATE ROUTE R WITH SERVICE_NAME = 'Orders', ADDRESS = 'host2.example'
SQL
    lint --lenient refused.sql
    contains "error malformed-address Sales: R"
}

# portless ADDRESS: two servers that work if the route ToStock has the right address.
portless() {
    cat >portless.sql <<SQL
:connect sales
CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER;
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = '$1';
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;
SEND ON CONVERSATION @dialog;
GO
:connect parts
CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 5022) FOR SERVICE_BROKER;
USE Parts;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
CREATE ROUTE ToOrders WITH SERVICE_NAME = 'Orders', ADDRESS = 'TCP://sales:4022';
SQL
}

@test "a route without a port exists, and gets a warning with the endpoint's port or a placeholder" {
    portless TCP://parts
    lint portless.sql
    [ "$status" -eq 0 ]
    contains "warning port-missing" "ALTER ROUTE ToStock WITH ADDRESS = 'TCP://parts:5022'" "1 warning"
    portless TCP://elsewhere/
    lint portless.sql
    contains "warning port-missing" "TCP://elsewhere:<port>" "sys.tcp_endpoints"
}

@test "no command follows a route without a port, or calls it blocked" {
    portless TCP://parts
    run ssbroute where --json portless.sql
    contains '"verdict":"cannot-tell"' "TCP://parts, which has no port"
    run -2 ssbroute trace-route --from sales/Sales --to Stock portless.sql
    contains "has no port"
    run -2 ssbroute simulate portless.sql
    contains "has no port"
    portless TCP://parts:5022
    run -0 ssbroute where --json portless.sql
    contains '"verdict":"arrives"'
}

@test "an identifier that a script cannot confirm is only a note" {
    cat >stale.sql <<'SQL'
USE Sales
CREATE SERVICE Orders ON QUEUE OrdersQueue
CREATE ROUTE OrdersHere WITH SERVICE_NAME = 'Orders',
    BROKER_INSTANCE = '5fb8d92b-ed69-4c80-afbb-2aa6a7d3cb2d', ADDRESS = 'LOCAL'
GO
ALTER DATABASE Sales SET NEW_BROKER
SQL
    lint stale.sql
    contains "note local-route-with-unknown-identifier Sales: OrdersHere" "0 errors, 0 warnings"
}

@test "control characters of the input are shown, not obeyed" {
    printf '%s' '{"databases": [{"name": "msdb", "routes": [{"name": "\u001b[31mR", "remote_service_name": "S", "address": "TCP://a"}]}]}' >odd.json
    lint odd.json
    contains '\u001b[31mR'
    [[ $output != *$'\e'* ]]
}

@test "a disabled broker is a warning if nothing shows which databases use it" {
    printf 'name,is_broker_enabled\nmaster,0\nmodel,0\nSales,0\nParts,1\n' >databases.csv
    lint databases.csv
    contains "warning disabled-broker Sales" "0 errors, 1 warning"
    echo 'USE Parts CREATE SERVICE Stock ON QUEUE Q ([DEFAULT])' >parts.sql
    lint databases.csv parts.sql
    [[ $output != *disabled-broker* ]]
}

@test "options that are none are refused" {
    sound
    run --separate-stderr ssbroute lint --format xml sound.json
    [ "$status" -eq 2 ]
    run --separate-stderr ssbroute lint --fail-on fatal sound.json
    [ "$status" -eq 2 ]
    refused "FILE: no input" ssbroute lint
}

@test "standard output that takes no more is told" {
    faulty
    refused "standard output: could not be written completely" sh -c '"$SSBROUTE" lint faulty.json >/dev/full'
}

@test "ALTER ROUTE is validated and reported if its route was not given" {
    echo "USE Sales; ALTER ROUTE Out WITH MIRROR_ADDRESS = 'TCP://spare:4022';" >change.sql
    run -0 ssbroute lint --fail-on warning change.sql
    contains "'Out'" "could not be applied"
    echo "USE Sales; ALTER ROUTE Out WITH LIFETIME = 0;" >change.sql
    run -1 ssbroute lint change.sql
    contains DEFINE-8
}

@test "a comma can separate the options of an endpoint" {
    echo "CREATE ENDPOINT E AFFINITY = NONE, STATE = STOPPED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER;
          USE Sales; CREATE ROUTE Out WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022';" >endpoint.sql
    run -1 ssbroute lint endpoint.sql
    contains endpoint-stopped "1 error"
}

@test "a service in a procedure that nothing calls is traced to that procedure" {
    printf '%s\nGO\n' "CREATE DATABASE Sales;" "USE Sales;" "CREATE PROCEDURE Install AS CREATE SERVICE [Stock] ON QUEUE Q;" \
        "CREATE SERVICE Orders ON QUEUE Q; DECLARE @d uniqueidentifier; BEGIN DIALOG @d FROM SERVICE Orders TO SERVICE 'Stock';" >setup.sql
    run -1 ssbroute lint setup.sql
    contains "procedure at setup.sql:5 creates service 'Stock'"
}

@test "a saved import keeps the server's time and the states of its databases" {
    cat >export.json <<'END'
{"server_properties": [{"server_name": "shop", "utc_time": "2020-01-04T06:00:00.123"}],
 "sys.databases": [{"name": "Sales", "is_broker_enabled": true}, {"name": "Staff", "role_desc": "RESOLVING"},
                   {"name": "Parts", "state_desc": "RESTORING"}],
 "sys.transmission_queue": [{"database_name": "Sales", "to_service_name": "Stock", "enqueue_time": "2020-01-01T00:00:00"}]}
END
    ssbroute import export.json >saved.json
    run -1 ssbroute lint --fail-on warning saved.json
    contains message-backlog "3 days"
    run -0 ssbroute import saved.json
    contains is_restoring resolving
}

@test "a restoring standby and its stopped endpoint are no warning if the original is given" {
    local parts='"name": "Parts", "service_broker_guid": "6f9619ff-8b86-d011-b42d-00c04fc964ff"'
    cat >live.json <<END
{"sys.databases": [{"server_name": "live", $parts}]}
END
    cat >spare.json <<END
{"sys.databases": [{"server_name": "spare", $parts, "read_error": "The database is RESTORING."}],
 "sys.service_broker_endpoints": [{"server_name": "spare", "is_message_forwarding_enabled": false, "state_desc": "STOPPED"}]}
END
    run -1 ssbroute lint --fail-on warning spare.json
    run -0 ssbroute lint --fail-on warning live.json spare.json
}

@test "lint and where report the input that they do not use, also from a saved import" {
    printf '%s\nGO\n' "USE Sales;" "CREATE PROC Post @to sysname AS BEGIN DIALOG @h FROM SERVICE Orders TO SERVICE @to;" >post.sql
    printf 'DB_Name,to_service_name\nmaster,Stock\nmaster,Prices\n' >queue.csv
    ssbroute import post.sql queue.csv >saved.json
    run -0 ssbroute lint post.sql queue.csv
    contains "not used, at post.sql:3 and 1 other place" "dialog not evaluated" "waiting messages of master"
    run -0 ssbroute lint saved.json
    contains "not used, at post.sql:3 and 1 other place"
    run -0 ssbroute where --to Stock --from Sales saved.json
    contains "not used, at queue.csv:2."
}

@test "brackets inside a quoted service name are reported, unless the service has them" {
    echo "USE Mill CREATE ROUTE R WITH SERVICE_NAME = '[Flour]', ADDRESS = 'TCP://silo:4022'" >mill.sql
    run -0 ssbroute lint --fail-on warning mill.sql
    contains "note similar-service-names" "brackets are part of the name"
    echo "BEGIN DIALOG @h FROM SERVICE Grain TO SERVICE '[Flour]' WITH ENCRYPTION = OFF" >>mill.sql
    run -0 ssbroute where mill.sql
    contains "brackets are part of the name"
    echo "CREATE SERVICE [[Flour]]] ON QUEUE Inbox ([DEFAULT])" >>mill.sql
    run -0 ssbroute lint mill.sql
    [[ $output != *"brackets are"* ]]
}

@test "only an address that lacks nothing but its port is accepted, in an export or a script" {
    local address file is_malformed
    for address in TCP://parts tcp://parts/ TCP://parts,4022 'TCP://parts\one' parts; do
        case $address in *//parts | */) is_malformed=0 ;; *) is_malformed=1 ;; esac
        printf '%s\n' database_name\;name\;remote_service_name\;broker_instance\;address "Sales;Out;Stock;NULL;$address" >routes.csv
        echo "USE Sales CREATE ROUTE Out WITH SERVICE_NAME = 'Stock', ADDRESS = '$address'" >routes.sql
        for file in routes.csv routes.sql; do
            run "-$is_malformed" ssbroute lint "$file"
            [ "$(grep -c 'warning port-missing' <<<"$output")" -ne "$is_malformed" ]
            run -0 ssbroute where --from Sales --to Stock "$file"
            [ "$(grep -c 'cannot tell.*has no port' <<<"$output")" -ne "$is_malformed" ]
        done
    done
}

#!/usr/bin/env bats
# ssbroute diff, run as its users run it.

load ../../../cli/tests/commands

setup_file() { export now=2026-01-01T00:00:00Z; }

# Before, messages of Sales to OrderParts go by AutoCreatedLocal; after, by a route of their own.
before_and_after() {
    cat >before.sql <<'SQL'
CREATE DATABASE Sales
GO
SQL
    cat >after.sql <<'SQL'
CREATE DATABASE Sales
GO
USE Sales
CREATE ROUTE OrderPartsRoute WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TCP://host2.example:4022'
GO
SQL
}

diff_of() {
    run --separate-stderr ssbroute diff --now "$now" "$@"
    show
    [ -z "$stderr" ]
}

json() { python3 -c 'import json, sys; d = json.load(sys.stdin); print(eval(sys.argv[1]))' "$1" <<<"$output"; }

@test "a configuration does not differ from itself" {
    before_and_after
    diff_of after.sql after.sql
    [ "$status" -eq 0 ]
    [ "$output" = "no differences" ]
}

@test "a changed identifier behind an unchanged address is shown" {
    local guid=11111111-1111-1111-1111-111111111111
    before_and_after
    sed "s/, ADDRESS/, BROKER_INSTANCE = '$guid'&/" after.sql >identified.sql
    diff_of after.sql identified.sql
    [[ $output == "from Sales to OrderParts, with no identifier
    - send to TCP://host2.example:4022 with no identifier
    + send to TCP://host2.example:4022 with identifier $guid"* ]]
    diff_of --json after.sql identified.sql
    [ "$(json 'd["instances"][0]["differences"][0]["identifier_changes"][0]["second"][0]')" = "$guid" ]
}

@test "what is answered differently is told, with both answers" {
    before_and_after
    diff_of before.sql after.sql
    [ "$status" -eq 1 ]
    [ "$output" = "from Sales to OrderParts, with no identifier, with any other identifier
    - delay
    + send to TCP://host2.example:4022" ]
}

@test "names of routes make no difference" {
    before_and_after
    sed 's/OrderPartsRoute/AnotherName/' after.sql >renamed.sql
    diff_of after.sql renamed.sql
    [ "$status" -eq 0 ]
}

@test "a name that occurs in neither stands for all others" {
    before_and_after
    echo "USE Sales CREATE ROUTE Out WITH ADDRESS = 'TCP://out.example:4022'" >>after.sql
    diff_of before.sql after.sql
    contains "from Sales to any other service, with no identifier" "- delay" "+ send to TCP://out.example:4022"
}

@test "a database that is in one only is told" {
    before_and_after
    echo "CREATE DATABASE New" >>after.sql
    diff_of before.sql after.sql
    contains "+ database New"
    diff_of after.sql before.sql
    contains "- database New"
}

@test "--contested compares what only another reading permits" {
    echo '{"databases": [{"name": "Sales"}, {"name": "msdb"}]}' >a.json
    cat >b.json <<'JSON'
{"databases": [
    {"name": "Sales", "routes": [
        {"name": "R", "remote_service_name": "Orders", "address": "TCP://a:1", "lifetime": "2026-01-01T00:00:00Z"}]},
    {"name": "msdb"}]}
JSON
    diff_of a.json b.json
    [ "$status" -eq 0 ]
    diff_of --contested a.json b.json
    [ "$status" -eq 1 ]
    contains "from Sales to Orders" "- delay" "+ delay" "+ contested: send to TCP://a:1 (under the other answer to expiry-instant)"
}

@test "--json prints each difference with its witness" {
    before_and_after
    diff_of --json before.sql after.sql
    [ "$status" -eq 1 ]
    [ "$(json "[(x['message']['to_service_name'], x['service'], x['identifier'], x['sent_by']) for x in d['instances'][0]['differences']]")" = \
        "[('OrderParts', 'itself', 'itself', 'either'), ('OrderParts', 'itself', 'any-other', 'either')]" ]
    [ "$(json "d['instances'][0]['differences'][0]['second']['permitted']")" = "[{'outcome': 'send', 'address': 'TCP://host2.example:4022'}]" ]
    diff_of --json before.sql before.sql
    [ "$status" -eq 0 ]
    [ "$(json "d['instances'][0]['differences']")" = "[]" ]
}

@test "a witness can be decided" {
    before_and_after
    diff_of --json before.sql after.sql
    local witness
    witness=$(json "json.dumps(d['instances'][0]['differences'][0]['message'])")
    ssbroute import --now "$now" after.sql >after.json
    python3 -c 'import json, sys
print(json.dumps({"instance": json.load(open("after.json"))["instances"][0]["instance"], "message": json.loads(sys.argv[1])}))' "$witness" >witness.json
    run ssbroute decide --json --no-contested witness.json
    [ "$output" = '{"permitted":[{"outcome":"send","address":"TCP://host2.example:4022"}],"contested":[]}' ]
}

@test "instances of several are compared by their names" {
    before_and_after
    { echo ':connect A'; cat before.sql; echo ':connect B'; cat before.sql; } >two.sql
    { echo ':connect B'; cat after.sql; echo ':connect C'; cat before.sql; } >others.sql
    diff_of two.sql others.sql
    [ "$status" -eq 1 ]
    contains "- instance A" "+ instance C" "B" "from Sales to OrderParts"
}

@test "what the comparison rests on is told" {
    before_and_after
    { cat after.sql; echo "USE Sales IF @@SERVERNAME = 'A' DROP ROUTE OrderPartsRoute"; } >doubtful.sql
    diff_of after.sql doubtful.sql
    [ "$status" -eq 0 ]
    contains "no differences" "    doubtful.sql: the effect of doubtful.sql:6 is not known" "IF @@SERVERNAME = ..."
    diff_of --json after.sql doubtful.sql
    [ "$(json "[(a['id'], a['database'], a['side']) for a in d['assumptions']]")" = "[('statement-not-evaluated', 'Sales', 'second')]" ]
}

@test "two configurations are needed" {
    before_and_after
    run --separate-stderr ssbroute diff before.sql
    [ "$status" -eq 2 ]
    refused "missing.sql: " ssbroute diff before.sql missing.sql
    refused "--now x: expected a time" ssbroute diff --now x before.sql after.sql
}

@test "standard input is read once" {
    before_and_after
    refused "standard input: can be read only once" ssbroute diff - - <before.sql
}

# looks_up DATABASE...: a script that begins a dialog with the broker identifier of each database.
looks_up() {
    local name
    for name in Sales Parts; do
        printf 'CREATE DATABASE %s\nGO\nUSE %s CREATE QUEUE Q CREATE SERVICE %s ON QUEUE Q ([DEFAULT])\nGO\n' "$name" "$name" "$name"
    done
    for name; do
        echo "USE $name DECLARE @h uniqueidentifier BEGIN DIALOG @h FROM SERVICE $name TO SERVICE '$name', 'CURRENT DATABASE'"
        echo GO
    done
}

@test "looking up a broker identifier is not a difference" {
    looks_up Sales Parts >a.sql
    looks_up Parts >b.sql
    diff_of a.sql b.sql
    [ "$output" = "no differences" ]
    diff_of b.sql a.sql
    [ "$output" = "no differences" ]
}

@test "an unknown broker identifier is named after its database" {
    looks_up Sales >a.sql
    { looks_up Parts; echo "USE Sales CREATE ROUTE R WITH SERVICE_NAME = 'Parts', ADDRESS = 'TCP://a.example:4022'"; } >b.sql
    diff_of a.sql b.sql
    contains "from Sales to Parts, with no identifier, with the identifier of Parts"
    [[ $output != *00000000* ]]
    diff_of --json a.sql b.sql
    contains '"identifier_of":"Parts"'
}

@test "a stopped, moved or dropped endpoint is a difference" {
    local create='CREATE ENDPOINT E STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER'
    echo "$create" >a.sql
    printf '%s\nGO\nALTER ENDPOINT E STATE = STOPPED\n' "${create/4022/4023}" >b.sql
    run -1 ssbroute diff a.sql b.sql
    contains "endpoint state" "- STARTED" "+ STOPPED" "endpoint port" "- 4022" "+ 4023"
    run -1 ssbroute diff --json a.sql b.sql
    contains '"endpoint_differences":[{"setting":"state","first":"STARTED","second":"STOPPED"}'
    printf '%s\nGO\nDROP ENDPOINT E\n' "$create" >c.sql
    run -1 ssbroute diff a.sql c.sql
    contains "endpoint exists" "- yes" "+ no"
    run -0 ssbroute diff a.sql a.sql
    contains "LISTENER_IP are not compared" "no differences"
}

@test "an endpoint that only one side describes is not compared" {
    echo 'CREATE ENDPOINT E STATE = STOPPED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER' >a.sql
    echo 'USE msdb' >b.sql
    run ssbroute diff a.sql b.sql
    contains "Not compared:" "the endpoint's state"
}

@test "a failover changes what the former primary delivers" {
    for role in PRIMARY SECONDARY; do
        cat >"$role.json" <<JSON
{"sys": {"databases": [{"name": "Sales", "is_broker_enabled": true, "role_desc": "$role"}], "services": [{"db": "Sales", "name": "Orders"}],
         "routes": [{"db": "msdb", "name": "AutoCreatedLocal", "address": "LOCAL"}]}}
JSON
    done
    run -1 ssbroute diff PRIMARY.json SECONDARY.json
    contains Orders Sales
    run -0 ssbroute diff SECONDARY.json SECONDARY.json
}

@test "a database that could not be read is not compared" {
    cat >a.json <<'JSON'
{"sys": {"databases": [{"name": "Sales", "is_broker_enabled": true}], "services": [{"db": "Sales", "name": "Orders"}],
         "routes": [{"db": "Sales", "name": "R", "remote_service_name": "Stock", "address": "TCP://b:4022"}]}}
JSON
    echo '{"sys": {"databases": [{"name": "Sales", "read_error": "Lock timeout."}], "routes": [], "services": []}}' >b.json
    for files in "a.json b.json" "b.json a.json"; do
        # shellcheck disable=SC2086  # two words
        run -0 ssbroute diff $files
        contains "no differences in the parts that were compared" "Not compared:" "database Sales, which could not be read"
    done
}

@test "a message that can take too many ways is refused" {
    echo "USE Sales; CREATE ROUTE A WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://a:4022'" >a.sql
    { cat a.sql; echo "CREATE ROUTE B WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://b:4022'"; } >b.sql
    run -2 ssbroute diff --ways 1 a.sql b.sql
    contains "Stock from Sales: there are more than 1 ways"
    run -1 ssbroute diff --ways 2 a.sql b.sql
}

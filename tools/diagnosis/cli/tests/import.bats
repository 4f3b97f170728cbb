#!/usr/bin/env bats
# ssbroute import, run as its users run it.

load ../../../cli/tests/commands

setup_file() { export now=2026-01-01T00:00:00Z; }

# json EXPRESSION: what Python makes of the output, whose JSON is `d`.
json() { python3 -c 'import json, sys; d = json.load(sys.stdin); print(eval(sys.argv[1]))' "$1" <<<"$output"; }

# The routes of a database, as `name address`, one a line.
routes_of() {
    json "'\n'.join(r['name'] + ' ' + r['address'] for i in d['instances'] for b in i['instance']['databases']
        if b['name'] == '$1' for r in b['routes'])"
}

imported() {
    run --separate-stderr ssbroute import --now "$now" "$@"
    show
    [ "$status" -eq 0 ]
}

routes_sql() {
    cat >routes.sql <<'SQL'
USE Sales
GO
CREATE ROUTE OrderPartsRoute WITH SERVICE_NAME = 'OrderParts', LIFETIME = 86400, ADDRESS = 'TCP://host2.example:4022'
DROP ROUTE Missing
GO
DECLARE @handle uniqueidentifier
BEGIN DIALOG @handle FROM SERVICE Orders TO SERVICE 'OrderParts'
GO
SQL
}

# --- what it prints ---

@test "a script is printed as instances, messages and remarks" {
    routes_sql
    imported routes.sql
    [ "$(json "list(d)")" = "['ssbroute_import', 'instances', 'messages', 'reported']" ]
    [ "$(json "[i['name'] for i in d['instances']]")" = "['(local)']" ]
    [ "$(routes_of Sales)" = "AutoCreatedLocal LOCAL
OrderPartsRoute TCP://host2.example:4022" ]
    [ "$(routes_of msdb)" = "AutoCreatedLocal LOCAL" ]
    [ "$(json "d['messages']")" = "[{'instance': '(local)', 'origin_database': 'Sales', 'to_service_name': 'OrderParts', 'from_service_name': 'Orders', 'dialog': {'source': 'dialog', 'contract': 'DEFAULT', 'is_encrypted': True}}]" ]
    [ "$(json "[(r['file'], r['line'], r['column'], r['severity']) for r in d['reported']]")" = \
        "[('routes.sql', 1, 1, 'note'), ('routes.sql', 4, 1, 'error')]" ]
}

@test "remarks stand on standard error too, with their places" {
    routes_sql
    imported routes.sql
    [ "${#stderr_lines[@]}" -eq 3 ]
    [[ ${stderr_lines[1]} == *"routes.sql:1:1: note: database 'Sales' is assumed to exist"* ]]
    [[ ${stderr_lines[2]} == *"routes.sql:4:1: note: message 15151: route 'Missing' does not exist in database 'Sales', according to the given files" ]]
}

@test "what a file was taken for is told" {
    echo "CREATE DATABASE Sales" >quiet.sql
    imported quiet.sql
    [ "$stderr" = "ssbroute: quiet.sql: read as T-SQL" ]
    [ "$(json "d['reported']")" = "[]" ]
}

@test "a backslash at the end of a line continues a string" {
    for ending in $'\n' $'\r\n'; do
        echo "USE Sales; CREATE ROUTE Long WITH ADDRESS = 'TCP://parts\\$ending.example:4022';" >long.sql
        imported long.sql
        [ "$(routes_of Sales)" = "AutoCreatedLocal LOCAL
Long TCP://parts.example:4022" ]
    done
}

@test "LIFETIME counts from --now" {
    routes_sql
    imported routes.sql
    [ "$(json "d['instances'][0]['instance']['databases'][1]['routes'][1]['lifetime']")" = 2026-01-02T00:00:00Z ]
}

@test "without --now it counts from the system's clock" {
    routes_sql
    run --separate-stderr ssbroute import routes.sql
    [ "$status" -eq 0 ]
    [ "$(json "d['instances'][0]['instance']['databases'][1]['routes'][1]['lifetime'] > '2026'")" = True ]
}

# --- what it reads ---

@test "- is standard input" {
    run --separate-stderr sh -c "echo 'USE Sales DROP ROUTE AutoCreatedLocal' | \"\$SSBROUTE\" import --now $now -"
    show
    [ "$status" -eq 0 ]
    [ -z "$(routes_of Sales)" ]
}

@test "several scripts are of one instance, in their order" {
    routes_sql
    echo "USE Sales DROP ROUTE OrderPartsRoute" >more.sql
    imported routes.sql more.sql
    [ "$(routes_of Sales)" = "AutoCreatedLocal LOCAL" ]
}

@test "--instance names the instance of a file" {
    routes_sql
    imported --instance db1.example=routes.sql --instance db2.example=send.json
    [ "$(json "[i['name'] for i in d['instances']]")" = "['db1.example', 'db2.example']" ]
    [ "$(json "[m['instance'] for m in d['messages']]")" = "['db1.example', 'db2.example']" ]
}

@test "a script may connect to several instances" {
    printf ':connect db1\nUSE Sales\nGO\n:connect db2\nUSE Billing\nGO\n' >two.sql
    imported two.sql
    [ "$(json "[(i['name'], i['instance']['databases'][1]['name']) for i in d['instances']]")" = \
        "[('db1', 'Sales'), ('db2', 'Billing')]" ]
}

@test "where a file that :r names was found is told, and what it was taken for" {
    mkdir scripts
    echo ':r part.sql' >scripts/all.sql
    echo 'USE Sales' >scripts/part.sql
    echo 'USE Café' | iconv -f UTF-8 -t UTF-16 >part.sql
    imported scripts/all.sql
    [[ $stderr == *"part.sql is read, as sqlcmd does, and not scripts/part.sql"* ]]
    [ "$(routes_of Café)" = "AutoCreatedLocal LOCAL" ]
}

@test "-v gives variables their values" {
    echo 'USE $(db) CREATE ROUTE R WITH ADDRESS = "$(address)"' | tr '"' "'" >variables.sql
    imported -v db=Sales -v address=TCP://a:1 variables.sql
    [ "$(routes_of Sales)" = "AutoCreatedLocal LOCAL
R TCP://a:1" ]
}

@test "--database names the database that scripts start in" {
    echo "DROP ROUTE AutoCreatedLocal" >bare.sql
    imported --database Sales bare.sql
    [ "${#stderr_lines[@]}" -eq 1 ]
    [ -z "$(routes_of Sales)" ]
    imported bare.sql
    [[ $stderr == *"no USE precedes this"* ]]
}

@test "what the server would refuse has no effect, but with --lenient" {
    echo "USE Sales CREATE ROUTE R WITH SERVICE_NAME = 'Orders', ADDRESS = 'TRANSPORT'" >refused.sql
    imported refused.sql
    [[ $stderr == *"error: message 9745: DEFINE-7: "* ]]
    [ "$(routes_of Sales)" = "AutoCreatedLocal LOCAL" ]
    imported --lenient refused.sql
    [[ $stderr == *"warning: message 9745: DEFINE-7: "* ]]
    [ "$(routes_of Sales)" = "AutoCreatedLocal LOCAL
R TRANSPORT" ]
}

@test "Markdown with fenced scripts is read" {
    printf 'Routes:\n\n```sql\nUSE Sales\nDROP ROUTE AutoCreatedLocal\n```\n' >routes.md
    imported routes.md
    [ -z "$(routes_of Sales)" ]
}

@test "exports are read" {
    cat >export.csv <<'CSV'
database_name,name,remote_service_name,broker_instance,lifetime,address,mirror_address
Sales,OrderPartsRoute,OrderParts,NULL,NULL,TCP://host2.example:4022,NULL
CSV
    imported export.csv
    [ "$(routes_of Sales)" = "OrderPartsRoute TCP://host2.example:4022" ]
}

@test "what it prints it reads again" {
    routes_sql
    imported routes.sql
    echo "$output" >import.json
    local first=$output
    imported import.json
    [ "$output" = "$first" ]
}

# --- other forms ---

@test "--emit tsql prints a script that makes the same instance" {
    routes_sql
    imported routes.sql
    local first
    first=$(json "[i['instance'] for i in d['instances']]")
    imported --emit tsql --keep-hosts routes.sql
    contains "CREATE DATABASE Sales;" "USE Sales;" \
        "CREATE ROUTE OrderPartsRoute WITH SERVICE_NAME = 'OrderParts', LIFETIME = 86400, ADDRESS = 'TCP://host2.example:4022';"
    echo "$output" >emitted.sql
    imported emitted.sql
    [ "${#stderr_lines[@]}" -eq 1 ]
    [ "$(json "[i['instance'] for i in d['instances']]")" = "$first" ]
}

@test "--emit tsql replaces the hosts of routes" {
    routes_sql
    imported --emit tsql routes.sql
    contains "ADDRESS = 'TCP://host1.invalid:4022'"
    [[ $stderr == *"host2.example is replaced with host1.invalid"* ]]
    imported --emit tsql --route-host host2.example=lab routes.sql
    contains "ADDRESS = 'TCP://lab:4022'"
    refused '--route-host a=lab\two: expected OLD=NEW' ssbroute import --emit tsql --route-host 'a=lab\two' routes.sql
}

@test "--emit tsql marks a script with non-ASCII names as UTF-8" {
    echo "CREATE DATABASE [Bücher]" >books.sql
    imported --emit tsql books.sql
    [[ $output == $'\xEF\xBB\xBF-- Generated'*Bücher* ]]
}

@test "--emit tsql tells what T-SQL cannot say" {
    cat >known.json <<'JSON'
{"databases": [{"name": "msdb", "service_broker_guid": "0f0e0d0c-0b0a-0908-0706-050403020100"}]}
JSON
    imported --emit tsql known.json
    [[ $stderr == *"the broker GUID of database 'msdb' is 0f0e0d0c-0b0a-0908-0706-050403020100"* ]]
    contains "-- Not reproduced: the broker GUID of database 'msdb'" "DROP ROUTE AutoCreatedLocal;"
}

@test "--queries prints the T-SQL that collects what is needed" {
    run --separate-stderr ssbroute import --queries
    show
    [ "$status" -eq 0 ]
    [ -z "$stderr" ]
    local view
    for view in sys.databases sys.routes sys.services sys.service_broker_endpoints sys.transmission_queue; do
        contains "$view"
    done
}

@test "no command reads what is neither a script nor an export" {
    printf 'PK\3\4' >routes.xlsx
    echo "CREATE DATABASE Sales" >sales.sql
    refused "routes.xlsx: expected a text file, found a ZIP archive" ssbroute import routes.xlsx
    refused "routes.xlsx: expected a text file, found a ZIP archive" ssbroute lint routes.xlsx
    refused "routes.xlsx: expected a text file, found a ZIP archive" ssbroute where --to Orders routes.xlsx
    refused "routes.xlsx: expected a text file, found a ZIP archive" ssbroute diff sales.sql routes.xlsx
}

@test "decide names the command for scripts and exports" {
    routes_sql
    refused "routes.sql: expected a scenario in JSON" ssbroute decide routes.sql
    [[ $stderr == *"for T-SQL scripts and exports, use \`ssbroute where\`" ]]
    echo '[{"database_name": "Sales", "to_service_name": "Orders"}]' >queue.json
    refused "queue.json: expected a scenario in JSON" ssbroute decide queue.json
}

@test "a file that is too large is refused at once" {
    truncate -s 8G huge.sql
    refused "huge.sql: larger than the limit of 32 MB" ssbroute import huge.sql
}

@test "a script that executes itself without end is given up" {
    cat >endless.sql <<'SQL'
DECLARE @s nvarchar(max) = N'EXEC sp_executesql @s, N''@s nvarchar(max)'', @s = @s EXEC sp_executesql @s, N''@s nvarchar(max)'', @s = @s'
EXEC sp_executesql @s, N'@s nvarchar(max)', @s = @s
SQL
    run --separate-stderr ssbroute import endless.sql
    show
    [[ $stderr == *"the script exceeds the evaluation limit"* ]]
}

@test "an input is asked for" {
    run --separate-stderr ssbroute import
    show
    [ "$status" -eq 2 ]
    [ -z "$output" ]
}

@test "unusable input is refused" {
    refused "missing.sql: " ssbroute import missing.sql
    echo '{"routes": 1}' >other.json
    refused "other.json: " ssbroute import other.json
    echo '{"databases": []}' >empty.json
    refused "empty.json: /databases: " ssbroute import empty.json
    printf '\xff\xfeU' >half.sql
    refused "half.sql: " ssbroute import half.sql
}

@test "unusable options are refused" {
    routes_sql
    refused "--now yesterday: " ssbroute import --now yesterday routes.sql
    refused "-v nothing: " ssbroute import -v nothing routes.sql
    refused "--instance routes.sql: " ssbroute import --instance routes.sql
    run --separate-stderr ssbroute import --emit csv routes.sql
    [ "$status" -eq 2 ]
    [ -z "$output" ]
}

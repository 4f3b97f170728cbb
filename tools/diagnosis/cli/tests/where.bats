#!/usr/bin/env bats
# ssbroute where, run as its users run it.

load ../../../cli/tests/commands

setup_file() { export now=2026-01-01T00:00:00Z; }

# Sales has a route to OrderParts, and one that is named for orderlines; Parts is in the same instance and has Stock.
tables() {
    cat >tables.sql <<'SQL'
CREATE DATABASE Sales
CREATE DATABASE Parts
GO
USE Parts
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT])
GO
USE Sales
CREATE ROUTE OrderPartsRoute WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TCP://host2.example:4022'
CREATE ROUTE OrderLinesRoute WITH SERVICE_NAME = 'orderlines', ADDRESS = 'TCP://host3.example:4022'
GO
USE msdb
CREATE ROUTE StockRoute WITH SERVICE_NAME = 'Stock', ADDRESS = 'LOCAL'
GO
SQL
}

# where ARGUMENT...: the command succeeds and complains of nothing. It may confirm that it wrote a script.
where() {
    run --separate-stderr ssbroute where --now "$now" "$@"
    show
    [ "$status" -eq 0 ]
    [[ -z $stderr || ($stderr == 'ssbroute: wrote '* && $stderr != *$'\n'*) ]]
}

@test "the answer stands in the first line, and with --explain the rules below" {
    tables
    where --to OrderParts --from Sales tables.sql
    [ "${lines[0]}" = "OrderParts from Sales: send to TCP://host2.example:4022, by route OrderPartsRoute" ]
    where --explain --to OrderParts --from Sales tables.sql
    contains SCOPE-1 Sales MATCH-2 OrderPartsRoute CHOOSE-3 OrderPartsRoute SEND-1
}

@test "steps that found nothing go without saying" {
    tables
    where --explain --to OrderParts --from Sales tables.sql
    [[ $output == *MATCH-2* && $output != *MATCH-1* && $output != *CHOOSE-1* ]]
}

@test "a message without a sending database comes from outside" {
    tables
    where --to Stock tables.sql
    [ "${lines[0]}" = "Stock from outside: deliver to the service in database Parts, by route StockRoute" ]
}

@test "every permitted outcome is in the answer" {
    where --to Orders either.json
    contains "Orders from outside: deliver to the service in database B" "; or deliver to the service in database A" ||
        contains "Orders from outside: deliver to the service in database A" "; or deliver to the service in database B"
}

@test "why the service is not found is told, with the status that the queue shows" {
    tables
    where --explain --to Nobody --from Sales tables.sql
    contains "Nobody from Sales: delay" "transmission_status: 9796" 9793 MATCH-5 AutoCreatedLocal \
        "CHOOSE-2    no database of the instance has the service" CHOOSE-5 \
        "contested: drop (under the other answer to absent-service-outgoing)"
}

@test "the cause stands below the answer, and below it the statement that mends it" {
    tables
    where --to OrderLines --from Sales tables.sql
    [ "${lines[0]}" = "OrderLines from Sales: delay" ]
    [ "${lines[1]}" = "    cause: Route OrderLinesRoute is for 'orderlines', but the message is for 'OrderLines'. Service names are case-sensitive." ]
    [ "${lines[2]}" = "    fix (your decision): USE Sales; ALTER ROUTE OrderLinesRoute WITH SERVICE_NAME = 'OrderLines';" ]
}

@test "where no statement helps, the advice stands in its place" {
    tables
    where --to stock tables.sql
    contains "the service is named 'Stock'" \
        "begin a new dialog"
}

@test "a new route comes with its database" {
    tables
    where --to Nobody --from Sales tables.sql
    contains "(needs a value): USE Sales; CREATE ROUTE To_Nobody WITH SERVICE_NAME = 'Nobody', ADDRESS = 'TCP://<host>:<port>';"
}

@test "--fix writes a script that makes the answer right behind the tables" {
    where --fix repairs.sql "$guide/two-servers.sql"
    grep -qx " *ALTER ROUTE OrderPartsRoute WITH SERVICE_NAME = 'OrderParts';" repairs.sql
    where --check "$guide/two-servers.sql" repairs.sql
    [ "${lines[0]}" = "sales01: OrderParts from Sales: send to TCP://parts01:4022, by route OrderPartsRoute" ]
}

@test "a decision has its candidates and question in the text, the script and the JSON" {
    sed 's/orderparts/OrderParts/; s/parts01:4022/parts01:1433/' "$guide/two-servers.sql" >port.sql
    where port.sql
    contains "(your decision)" "TCP://parts01:4022" "question: Is"
    [[ $output != *candidate:* ]]
    grep -v OrderEntryRoute port.sql >one-way.sql
    where one-way.sql
    contains "candidate: Target database Parts on parts01"
    where --fix - port.sql
    contains "-- Candidate: Target database Parts" "-- Question: Is"
    where --json port.sql
    contains '"candidates":["Target database Parts' '"question":"Is'
}

@test "--fix does not write over what it reads" {
    tables
    refused "refusing to overwrite input file tables.sql" ssbroute where --to OrderLines --from Sales --fix tables.sql tables.sql
    refused "missing/repairs.sql: could not be written" \
        ssbroute where --to OrderLines --from Sales --fix missing/repairs.sql tables.sql
}

@test "--summary groups messages by cause, the most frequent first" {
    tables
    {
        printf 'database_name,to_service_name,transmission_status\n'
        printf 'Sales,OrderParts,\n'
        for _ in 1 2 3; do printf 'Sales,OrderLines,\n'; done
        for _ in 1 2; do printf 'Sales,Stock,"The service queue ""Q"" is currently disabled."\n'; done
    } >queue.csv
    where --summary tables.sql queue.csv
    [ "$(grep -c '^[^ ]' <<<"$output")" -eq 3 ]
    [ "${lines[0]}" = "3 messages: Route OrderLinesRoute is for 'orderlines', but the message is for 'OrderLines'. Service names are case-sensitive." ]
    [ "${lines[1]}" = "    fix (your decision): USE Sales; ALTER ROUTE OrderLinesRoute WITH SERVICE_NAME = 'OrderLines';" ]
    contains "2 messages: SQL Server reports that the target queue is disabled (message 9617)" "STATUS = ON" "1 message: send to TCP://host2.example:4022"
}

@test "--json says the same to programs" {
    tables
    where --json --to OrderLines --from Sales tables.sql
    contains '"permitted":[{"outcome":"delay"}]' '"id":"route-for-another-service"' \
        "\"statement\":\"ALTER ROUTE OrderLinesRoute WITH SERVICE_NAME = 'OrderLines';\""
}

# two_servers NAME: OrderEntry in Sales orders from NAME in Parts; Parts has no way back.
two_servers() {
    cat >sales.sql <<'SQL'
CREATE DATABASE Sales
GO
USE Sales
CREATE SERVICE OrderEntry ON QUEUE Q ([DEFAULT])
CREATE ROUTE ToParts WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TCP://parts.example:4022'
SQL
    cat >parts.sql <<SQL
CREATE DATABASE Parts
GO
USE Parts
CREATE SERVICE $1 ON QUEUE Q ([DEFAULT])
SQL
}

@test "the message is followed to the next server" {
    two_servers Stock
    where --to OrderParts --from Sales --instance sales=sales.sql --instance parts=parts.sql
    contains "sales: OrderParts from Sales: send to TCP://parts.example:4022" \
        "cause on parts: No database on this server has the service 'OrderParts'."
}

@test "the way back is followed, and mended" {
    two_servers OrderParts
    where --to OrderParts --from Sales --fix repairs.sql --instance sales=sales.sql --instance parts=parts.sql
    contains "cause on parts (return path): Database Parts has no return route for 'OrderEntry'" \
        "USE Parts; CREATE ROUTE To_OrderEntry WITH SERVICE_NAME = 'OrderEntry', ADDRESS = 'TCP://sales:4022';"
    where --to OrderParts --from Sales --instance sales=sales.sql --instance parts=parts.sql repairs.sql
    [[ $output != *cause* ]]
}

@test "an address that belongs to no file is told, and --alias gives it to a server" {
    two_servers OrderParts
    sed -i 's/parts.example/listener.example/' sales.sql
    where --to OrderParts --from Sales --instance sales=sales.sql --instance parts=parts.sql
    contains "listener.example:4022 was not given" "--alias"
    where --to OrderParts --from Sales --alias listener.example=parts --instance sales=sales.sql --instance parts=parts.sql
    contains "cause on parts (return path)"
    refused "--alias listener.example=nobody: no given server" \
        ssbroute where --to OrderParts --alias listener.example=nobody --instance sales=sales.sql --instance parts=parts.sql
}

@test "--expected tells why not the route that was expected" {
    tables
    where --to OrderLines --from Sales --expected OrderLinesRoute tables.sql
    contains "OrderLines from Sales: delay" \
        "why not OrderLinesRoute of Sales: MATCH-2: this route is for 'orderlines', the message is for 'OrderLines': service names are case-sensitive"
}

@test "--expected tells that the route is taken" {
    tables
    where --to OrderParts --from Sales --expected OrderPartsRoute tables.sql
    contains "OrderPartsRoute is used: the message is sent to TCP://host2.example:4022"
}

@test "--expected tells whose table the route is in" {
    tables
    where --to Stock --from Sales --expected StockRoute tables.sql
    contains "why not StockRoute of msdb: SCOPE-1: it is in msdb"
}

@test "--expected tells of a route that is not there" {
    tables
    where --to OrderParts --from Sales --expected OrderPartRoute tables.sql
    contains "why not OrderPartRoute: no route has this name" "did you mean route OrderPartsRoute of Sales"
}

@test "the name of a route is no name of a service" {
    tables
    where --to OrderPartsRoute --from Sales tables.sql
    contains "'OrderPartsRoute' is the name of a route. Its service is named 'OrderParts'."
}

@test "an identifier may be given" {
    cat >identified.json <<'JSON'
{"databases": [
    {"name": "A", "service_broker_guid": "11111111-1111-1111-1111-111111111111", "services": ["Orders"]},
    {"name": "B", "service_broker_guid": "22222222-2222-2222-2222-222222222222", "services": ["Orders"]},
    {"name": "msdb", "routes": [{"name": "AutoCreatedLocal", "address": "LOCAL"}]}]}
JSON
    where --to Orders --identifier 22222222-2222-2222-2222-222222222222 identified.json
    contains "Orders from outside, identifier 22222222-2222-2222-2222-222222222222: deliver to the service in database B, by"
    where --explain --to Orders --identifier 22222222-2222-2222-2222-222222222222 --sent-by target identified.json
    [[ ${lines[0]} == *"from outside"*"sent by a target: deliver to the service in database B" ]]
    [[ ${lines[1]} == *REPLY-1* && ${lines[2]} == *LOCATE-1* && ${lines[3]} == "Orders from A"* ]]
}

@test "the time may be given" {
    cat >expiring.json <<'JSON'
{"databases": [
    {"name": "Sales", "routes": [
        {"name": "R", "remote_service_name": "Orders", "address": "TCP://a:1", "lifetime": "2026-01-01T00:00:00Z"}]},
    {"name": "msdb"}]}
JSON
    run ssbroute where --to Orders --from Sales --now 2025-12-31T23:59:59Z expiring.json
    contains "Orders from Sales: send to TCP://a:1"
    run ssbroute where --to Orders --from Sales --now 2026-01-01T00:00:01Z expiring.json
    contains "Orders from Sales: delay" "Route R in Sales expired at 2026-01-01T00:00:00Z." "CREATE ROUTE To_Orders"
}

@test "the sending database is found without regard to case" {
    tables
    where --to OrderParts --from SALES tables.sql
    contains "OrderParts from Sales: send to"
}

@test "each instance that has the sending database answers" {
    tables
    echo '{"databases": [{"name": "Sales"}, {"name": "msdb"}]}' >other.json
    where --to OrderParts --from Sales --instance A=tables.sql --instance B=other.json
    contains "A: OrderParts from Sales: send to" "B: OrderParts from Sales: delay"
    where --to Stock --from Parts --instance A=tables.sql --instance B=other.json
    contains "A: Stock from Parts: deliver"
    [[ $output != *"B: "* ]]
}

@test "a script may come from standard input" {
    tables
    run --separate-stderr sh -c '"$SSBROUTE" where --to OrderParts --from Sales - <tables.sql'
    [ "$status" -eq 0 ]
    contains "OrderParts from Sales: send to TCP://host2.example:4022"
}

@test "what is remarked on the input stands on standard error" {
    tables
    echo "CREATE ROUTE Misspelt WITH ADDRESS = 'host2'" >>tables.sql
    run --separate-stderr ssbroute where --to Stock tables.sql
    [ "$status" -eq 0 ]
    [[ $stderr == *"tables.sql:"*"host2"* ]]
    contains "Stock from outside: deliver"
}

@test "notes on the input are left to import" {
    echo "USE Sales" >use.sql
    where --to Orders --from Sales use.sql
}

@test "a database that is not there is refused, with those that are" {
    tables
    refused "--from Sale: the input has no such database; it includes " ssbroute where --to OrderParts --from Sale tables.sql
}

@test "what is needed is asked for" {
    tables
    run --separate-stderr ssbroute where tables.sql
    [ "$status" -eq 2 ]
    [[ $stderr == *--to* ]]
    refused "FILE: no input" ssbroute where --to OrderParts
    refused "--now soon: expected a time" ssbroute where --to OrderParts --now soon tables.sql
    run --separate-stderr ssbroute where --to OrderParts --sent-by both tables.sql
    [ "$status" -eq 2 ]
    refused "missing.sql: " ssbroute where --to OrderParts missing.sql
}

@test "without --to every message of a script is answered" {
    tables
    cat >>tables.sql <<'SQL'
USE Sales
BEGIN DIALOG CONVERSATION @h FROM SERVICE [Entry] TO SERVICE 'OrderParts' ON CONTRACT [C];
BEGIN DIALOG CONVERSATION @h FROM SERVICE [Entry] TO SERVICE 'Nobody' ON CONTRACT [C];
SQL
    where tables.sql
    contains "OrderParts from Sales: send to TCP://host2.example:4022, by route OrderPartsRoute" "Nobody from Sales: delay"
}

@test "--to without --from includes a database that only has a dialog to the service" {
    cat >sender.sql <<'SQL'
CREATE DATABASE Store; CREATE DATABASE Shop;
GO
USE Store; CREATE QUEUE Inbox; CREATE SERVICE Stock ON QUEUE Inbox ([DEFAULT]);
USE Shop; CREATE QUEUE Inbox; CREATE SERVICE Orders ON QUEUE Inbox; DROP ROUTE AutoCreatedLocal;
BEGIN DIALOG @h FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;
SEND ON CONVERSATION @h;
SQL
    run ssbroute where --to Stock sender.sql
    contains "Stock from Shop: delay"
}

@test "rows of sys.transmission_queue are answered, and their status is held against the answer" {
    tables
    printf '%s\n' 'database_name,to_service_name,transmission_status' \
        'Sales,Nobody,"The target service name matched a LOCAL route, but there is no service by that name in the local SQL Server instance."' \
        'Sales,OrderParts,"The target service name matched a LOCAL route, but there is no service by that name in the local SQL Server instance."' >queue.csv
    where tables.sql queue.csv
    contains "Nobody from Sales: delay" "OrderParts from Sales: send to" "does not agree"
}

@test "without --to and without a message there is nothing to answer" {
    tables
    run --separate-stderr ssbroute where tables.sql
    [ "$status" -eq 2 ]
    [ -z "$output" ]
    [[ $stderr == *"no dialogs or waiting messages"* ]]
    run --separate-stderr ssbroute where --from Sales tables.sql
    [ "$status" -eq 2 ]
}

@test "what is no script and no export is refused" {
    printf 'database_name,name\nSales,OrderEntry\n' >rows.csv
    refused "rows.csv: expected T-SQL or an export" ssbroute where --to OrderParts rows.csv
    : >empty.sql
    refused "empty.sql: the file is empty" ssbroute where --to OrderParts empty.sql
}

@test "an export that cannot be read whole is no ground for an answer" {
    printf 'database_name,name,address,remote_service_name,broker_instance\nSales,R,"TCP://x:1,A,\n' >routes.csv
    refused "routes.csv: line 2, column 9: this quoted value has no closing quote" ssbroute where --to A routes.csv
    run ssbroute where --to A --lenient routes.csv
    [ "$status" -eq 0 ]
    contains "A from outside: cannot tell"
}

@test "the expected route is found in another case" {
    tables
    where --to OrderParts --from sales --expected orderpartsROUTE tables.sql
    contains "OrderPartsRoute is used"
}

@test "a message that can take too many ways is refused, and others are answered" {
    tables
    cat >>tables.sql <<'SQL'
USE Sales
CREATE ROUTE OtherWay WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TCP://host4.example:4022'
DECLARE @dialog uniqueidentifier
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'OrderParts'
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'orderlines'
SQL
    run --separate-stderr ssbroute where --now "$now" --ways 1 tables.sql
    show
    [ "$status" -eq 2 ]
    [[ $stderr == *"OrderParts from Sales: there are more than 1 ways"* ]]
    [ "${lines[0]}" = "orderlines from Sales: send to TCP://host3.example:4022, by route OrderLinesRoute" ]
}

@test "a dialog that a procedure begins is a question too" {
    tables
    cat >>tables.sql <<'SQL'
USE Sales
GO
CREATE PROCEDURE dbo.OrderSomething @part int AS
BEGIN
    DECLARE @dialog uniqueidentifier;
    BEGIN DIALOG @dialog FROM SERVICE Entry TO SERVICE 'OrderParts' WITH ENCRYPTION = OFF;
END
SQL
    where tables.sql
    contains "OrderParts from Sales: send to TCP://host2.example:4022"
}

@test "what was assumed stands below the answer" {
    printf 'database_name,to_service_name,transmission_status\nSales,OrderParts,"No route matches the destination service name."\n' >queue.csv
    where queue.csv
    [ "${lines[0]}" = "OrderParts from Sales: delay" ]
    [[ ${lines[1]} == *"no route matches (message 9750)"* ]]
    contains "cannot tell: The routes of database Sales were not given"
    [[ $output != *"CREATE ROUTE"* ]]
}

@test "the routes that a script gives count, though others may be there" {
    printf "USE Sales\nCREATE ROUTE R WITH SERVICE_NAME = 'orderparts', ADDRESS = 'TCP://parts:4022'\n" >routes.sql
    where --to OrderParts --from Sales routes.sql
    contains "Route R is for 'orderparts'" "ALTER ROUTE R" "not given"
}

@test "a service without a contract is reached, and refuses the message" {
    tables
    cat >>tables.sql <<'SQL'
USE Parts
CREATE SERVICE Counter ON QUEUE CounterQueue
SQL
    where --to Counter --from Parts tables.sql
    contains "Counter from Parts: blocked" "has no contract, so it rejects every dialog"
}

guide=$BATS_TEST_DIRNAME/../../../../docs/guide

@test "--check fails until the script of where or lint is applied, and trace-route agrees" {
    local command servers=(--instance "sales.example=$guide/sales-by-edge.sql" --instance "edge.example=$guide/edge.sql"
        --instance "parts.example=$guide/parts.sql")
    where "${servers[@]}"
    run -1 ssbroute where --check "${servers[@]}"
    run -1 ssbroute trace-route "${servers[@]}"
    for command in where lint; do
        run ssbroute "$command" --fix "$command.sql" "${servers[@]}"
        where --check "${servers[@]}" "$command.sql"
        contains "arrives:" "database Parts on parts.example" "were not checked"
        run -0 ssbroute trace-route "${servers[@]}" "$command.sql"
    done
}

@test "--fix names its file and counts the executable and commented-out fixes" {
    where --fix fix.sql "$guide/two-servers.sql"
    [ "$stderr" = 'ssbroute: wrote fix.sql with 1 executable fix and 0 commented out' ]
    run -1 --separate-stderr ssbroute lint --fix fix.sql "$guide/sales.sql"
    [[ $stderr == *'wrote fix.sql with 0 executable fixes and 1 commented out'* ]]
}

@test "--fix - prints the script and nothing else" {
    where --fix - "$guide/sales.sql"
    [ -z "$stderr" ]
    [[ $output == "-- Generated by ssbroute"* && $output != *cause:* ]]
}

@test "lint reports what blocks a known dialog, with its line" {
    run -1 ssbroute lint "$guide/sales.sql"
    contains "error route-for-another-service" "sales.sql:$(grep -n 'CREATE ROUTE' "$guide/sales.sql" | cut -d: -f1)"
}

@test "a dialog in a file without USE names the missing USE as the reason" {
    mkdir scripts
    echo "USE Shop; CREATE QUEUE Q; CREATE SERVICE Cart ON QUEUE Q; CREATE SERVICE Stock ON QUEUE Q ([DEFAULT]);" >scripts/1.sql
    echo "CREATE PROCEDURE Buy AS BEGIN DIALOG @h FROM SERVICE Cart TO SERVICE 'Stock' WITH ENCRYPTION = OFF;" >scripts/2.sql
    run "$SSBROUTE" where scripts
    output=$(tr -s ' \n' ' ' <<<"$output")
    [[ $output == *'cannot tell'*'The result depends on a missing USE: a script does not name its database.'*'Add USE to the script'* ]]
    [[ $output != *'could not be evaluated'* ]]
}

@test "an answer that depends on merging unnamed scripts says so" {
    where "$guide/sales.sql" "$guide/parts.sql"
    contains "cannot tell" "describe the same server"
    where "$guide/Sales" "$guide/exports/parts01.json" -v PartsAddress=TCP://parts01:4022
    contains "cannot tell" "describe the same server"
}

@test "a script without a server name belongs to an export only if it uses one of its databases" {
    local database
    for database in Parts Kiosk; do
        echo "USE $database CREATE QUEUE Slips CREATE SERVICE Till ON QUEUE Slips
            BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'OrderParts' WITH ENCRYPTION = OFF" >"$database.sql"
    done
    where --json "$guide/exports/parts01.json" Parts.sql
    contains '"verdict":"arrives"'
    where "$guide/exports/parts01.json" Kiosk.sql
    contains "cannot tell" "Kiosk.sql and" "describe the same server"
    where --json --instance PARTS01="$guide/exports/parts01.json" --instance PARTS01=Kiosk.sql
    contains '"verdict":"arrives"'
}

@test "a question is in doubt if its sender outlasts a teardown that removes what it needs" {
    cat >demo.sql <<'SQL'
CREATE DATABASE Shop USE Shop CREATE QUEUE Q CREATE SERVICE Till ON QUEUE Q
CREATE SERVICE Stock ON QUEUE Q ([DEFAULT]) CREATE SERVICE Ledger ON QUEUE Q ([DEFAULT])
GO
CREATE PROCEDURE Try AS BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock' WITH ENCRYPTION = OFF
GO
DROP PROCEDURE Try DROP SERVICE Stock
SQL
    local question=(where --from Shop --from-service Till)
    run -0 ssbroute "${question[@]}" --to Stock demo.sql
    contains 'cannot tell' 'demo.sql:6' 'To apply the teardown'
    run -0 ssbroute "${question[@]}" --json --to Ledger demo.sql
    contains '"verdict":"arrives"'
    echo 'USE master DROP DATABASE Shop' >>demo.sql
    run -0 ssbroute "${question[@]}" --json --to Stock demo.sql
    contains '"verdict":"arrives"'
}

@test "trace-route delivers a reply by the sender's identifier, even if that was not given" {
    echo "CREATE DATABASE Shop USE Shop CREATE QUEUE Q CREATE SERVICE Till ON QUEUE Q CREATE SERVICE Stock ON QUEUE Q ([DEFAULT])
        DROP ROUTE AutoCreatedLocal CREATE ROUTE R WITH SERVICE_NAME = 'Stock', ADDRESS = 'LOCAL'" >shop.sql
    run -0 "$SSBROUTE" trace-route --from Shop --from-service Till --to Stock shop.sql
    contains 'reply: delivered' MATCH-6
}

@test "--from-service selects the return route to check" {
    two_servers OrderParts
    echo 'CREATE SERVICE Billing ON QUEUE Q' >>sales.sql
    echo "CREATE ROUTE Back WITH SERVICE_NAME = 'Billing', ADDRESS = 'TCP://sales:4022'" >>parts.sql
    local question=(where --check --to OrderParts --from Sales --instance "sales=sales.sql" --instance "parts=parts.sql")
    run -0 ssbroute "${question[@]}" --from-service Billing
    run -1 ssbroute "${question[@]}" --from-service OrderEntry
    refused "--from-service Nobody" ssbroute "${question[@]}" --from-service Nobody
}

@test "a stand-in identifier is never shown" {
    tables
    printf '%s\n' "USE Parts BEGIN DIALOG @h FROM SERVICE Stock TO SERVICE 'Stock', 'CURRENT DATABASE'" >>tables.sql
    for form in --explain --json; do
        where "$form" tables.sql
        [[ $output == *Parts* && $output != *00000000-* ]]
    done
}

@test "trace-route reads a single export" {
    run -2 ssbroute trace-route "$guide/exports/sales01.json"
    contains "cannot tell: The server at TCP://parts01:4022 was not given"
    run -1 ssbroute trace-route --from Sales --to Billing "$guide/exports/sales01.json"
    contains "message: waiting"
}

@test "the preview confirms a fix that explains a blank status" {
    where --fix fix.sql "$guide/exports"
    where --check "$guide/exports" fix.sql
    contains "arrives:" "whether activation runs"
    [[ $output != *"cannot tell"* ]]
}

@test "a fix script needs no comments to be previewed, even after --instance" {
    local servers=(--instance "SALES01=$guide/exports/sales01.json" --instance "PARTS01=$guide/exports/parts01.json")
    where --fix fix.sql "${servers[@]}"
    sed 's/--.*//' fix.sql >bare.sql
    where --check "${servers[@]}" bare.sql
    contains "arrives:"
}

@test "a blank status is not blamed on a return route that works" {
    echo "USE Parts CREATE ROUTE Back WITH SERVICE_NAME = 'OrderEntry', ADDRESS = 'TCP://SALES01:4022'" >back.sql
    ssbroute import "$guide/exports" --instance PARTS01=back.sql >saved.json
    where --check saved.json
    contains "cannot tell" "work in both directions"
}

@test "--from SERVER/DATABASE selects one of two servers that have the database" {
    tables
    local servers=(--instance "A=tables.sql" --instance "B=tables.sql")
    where --to OrderParts --from Sales "${servers[@]}"
    contains "A: OrderParts from Sales" "B: OrderParts from Sales"
    where --to OrderParts --from b/sales "${servers[@]}"
    contains "B: OrderParts from Sales"
    [[ $output != *"A: OrderParts"* ]]
    refused "--from C/Sales: the input has no such database; it includes A/" ssbroute where --to OrderParts --from C/Sales "${servers[@]}"
}

@test "a saved import keeps the age of a backlog" {
    cat >export.json <<'END'
{"sys.databases": [{"name": "Sales", "is_broker_enabled": false}],
 "sys.services": [{"database_name": "Sales", "name": "Stock"}],
 "sys.transmission_queue": [{"database_name": "Sales", "to_service_name": "Stock", "enqueue_time": "2019-03-04T05:06:07"}]}
END
    ssbroute import export.json >saved.json
    run ssbroute where --summary saved.json
    contains "waited since 2019-03-04"
}

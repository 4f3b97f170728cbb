#!/usr/bin/env bats
# ssbroute where, run as its users run it.

load commands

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

# where ARGUMENT...: the command succeeds and complains of nothing.
where() {
    run --separate-stderr ssbroute where --now "$now" "$@"
    show
    [ "$status" -eq 0 ] && [ -z "$stderr" ]
}

@test "the answer stands in the first line, and with --explain the rules below" {
    tables
    where --to OrderParts --from Sales tables.sql
    [ "$output" = "OrderParts from Sales: send to TCP://host2.example:4022, by route OrderPartsRoute" ]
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
    contains "Nobody from Sales: delay" "transmission_status, 9796" 9793 MATCH-5 AutoCreatedLocal \
        "CHOOSE-2    no database of the instance has the service" CHOOSE-5 \
        "the documents disagree; they also permit: drop (absent-service-outgoing)"
}

@test "the cause stands below the answer, and below it the statement that mends it" {
    tables
    where --to OrderLines --from Sales tables.sql
    [ "${lines[0]}" = "OrderLines from Sales: delay" ]
    [ "${lines[1]}" = "    Route OrderLinesRoute is for 'orderlines', the message for 'OrderLines': letter case counts." ]
    [ "${lines[2]}" = "    ALTER ROUTE OrderLinesRoute WITH SERVICE_NAME = 'OrderLines';" ]
}

@test "where no statement helps, the advice stands in its place" {
    tables
    where --to stock tables.sql
    contains "The service is called 'Stock', the message is for 'stock': letter case counts." \
        "Begin the conversation again with TO SERVICE 'Stock'."
}

@test "a new route comes with its database" {
    tables
    where --to Nobody --from Sales tables.sql
    contains "USE Sales; CREATE ROUTE Nobody WITH SERVICE_NAME = 'Nobody', ADDRESS = 'TCP://SERVER:4022';"
}

@test "--fix writes a script that makes the answer right behind the tables" {
    tables
    where --to OrderLines --from Sales --fix repairs.sql tables.sql
    grep -qx "ALTER ROUTE OrderLinesRoute WITH SERVICE_NAME = 'OrderLines';" repairs.sql
    where --to OrderLines --from Sales tables.sql repairs.sql
    [ "$output" = "OrderLines from Sales: send to TCP://host3.example:4022, by route OrderLinesRoute" ]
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
    [ "${lines[0]}" = "3 messages: Route OrderLinesRoute is for 'orderlines', the message for 'OrderLines': letter case counts." ]
    [ "${lines[1]}" = "    USE Sales; ALTER ROUTE OrderLinesRoute WITH SERVICE_NAME = 'OrderLines';" ]
    contains "2 messages: The server says that the target queue is disabled (message 9617)." "STATUS = ON" "1 message: send to TCP://host2.example:4022"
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
        "On parts: No database on this server has the service 'OrderParts'."
}

@test "the way back is followed, and mended" {
    two_servers OrderParts
    where --to OrderParts --from Sales --fix repairs.sql --instance sales=sales.sql --instance parts=parts.sql
    contains "On parts, for the way back: Service 'OrderEntry' is on sales, but Parts has no route to it." \
        "USE Parts; CREATE ROUTE OrderEntry WITH SERVICE_NAME = 'OrderEntry', ADDRESS = 'TCP://sales:4022';"
    where --to OrderParts --from Sales --instance sales=sales.sql --instance parts=parts.sql --instance parts=repairs.sql
    [[ $output != *"On parts"* ]]
}

@test "an address that belongs to no file is told, and --alias gives it to a server" {
    two_servers OrderParts
    sed -i 's/parts.example/listener.example/' sales.sql
    where --to OrderParts --from Sales --instance sales=sales.sql --instance parts=parts.sql
    contains "listener.example:4022, of which no file is given" "--alias"
    where --to OrderParts --from Sales --alias listener.example=parts --instance sales=sales.sql --instance parts=parts.sql
    contains "On parts, for the way back"
    refused "listener.example=nobody: expected the name of a server" \
        ssbroute where --to OrderParts --alias listener.example=nobody --instance sales=sales.sql --instance parts=parts.sql
}

@test "--expected tells why not the route that was expected" {
    tables
    where --to OrderLines --from Sales --expected OrderLinesRoute tables.sql
    contains "OrderLines from Sales: delay" \
        "why not OrderLinesRoute of Sales: MATCH-2: this route is for 'orderlines', the message is for 'OrderLines': letter case counts"
}

@test "--expected tells that the route is taken" {
    tables
    where --to OrderParts --from Sales --expected OrderPartsRoute tables.sql
    contains "OrderPartsRoute is used: the message is sent to TCP://host2.example:4022"
}

@test "--expected tells whose table the route is in" {
    tables
    where --to Stock --from Sales --expected StockRoute tables.sql
    contains "why not StockRoute of msdb: SCOPE-1: messages from Sales are routed by sys.routes of Sales"
}

@test "--expected tells of a route that is not there" {
    tables
    where --to OrderParts --from Sales --expected OrderPartRoute tables.sql
    contains "why not OrderPartRoute: there is no route of this name" "did you mean route OrderPartsRoute of Sales"
}

@test "the name of a route is no name of a service" {
    tables
    where --to OrderPartsRoute --from Sales tables.sql
    contains "'OrderPartsRoute' is the name of a route; the service is called 'OrderParts'."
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
    contains "Orders from Sales: delay" "Route R for 'Orders' expired at 2026-01-01T00:00:00Z." "ALTER ROUTE R WITH LIFETIME"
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
    refused "--from Sale: expected a database of the input, such as " ssbroute where --to OrderParts --from Sale tables.sql
}

@test "what is needed is asked for" {
    tables
    run --separate-stderr ssbroute where tables.sql
    [ "$status" -eq 2 ]
    [[ $stderr == *--to* ]]
    refused "FILE: expected at least one file" ssbroute where --to OrderParts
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
    [ "$status" -eq 2 ] && [ -z "$output" ]
    [[ $stderr == *"expected --to SERVICE, or a script or an export in which there are messages"* ]]
    run --separate-stderr ssbroute where --from Sales tables.sql
    [ "$status" -eq 2 ]
}

@test "what is no script and no export is refused" {
    printf 'database_name,name\nSales,OrderEntry\n' >rows.csv
    refused "rows.csv: expected T-SQL or an export" ssbroute where --to OrderParts rows.csv
    : >empty.sql
    refused "empty.sql: expected T-SQL or an export" ssbroute where --to OrderParts empty.sql
}

@test "an export that cannot be read whole is no ground for an answer" {
    printf 'database_name,name,address,remote_service_name,broker_instance\nSales,R,"TCP://x:1,A,\n' >routes.csv
    refused "routes.csv: line 2, column 9: expected a quotation mark" ssbroute where --to A routes.csv
    run ssbroute where --to A --lenient routes.csv
    [ "$status" -eq 0 ]
    contains "A from outside: drop"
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
    [ "${lines[1]}" = "    The server says that no route matches (message 9750)." ]
    contains "the routes of 'Sales' were not given"
    [[ $output != *"CREATE ROUTE OrderParts"* ]]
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
    contains "deliver to the service in database Parts" "has no contract, so it refuses every conversation"
}

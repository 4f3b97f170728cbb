#!/usr/bin/env bats
# Two servers whose routes are correct, and statements that must still prevent an all-clear or an executable fix.

load ../../../cli/tests/commands

# server DATABASE SERVICE PEER_SERVICE PEER_HOST
server() {
    cat <<SQL
CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER;
${database_statement:-CREATE DATABASE} $1;
GO
USE $1;
CREATE QUEUE Inbox;
CREATE SERVICE $2 ON QUEUE Inbox ([DEFAULT]);
CREATE ROUTE Peer WITH SERVICE_NAME = '$3', ADDRESS = 'TCP://$4:4022';
GO
SQL
}

# answers "VERDICT ID..." ON_TARGET [ON_SENDER [ENCRYPTION [OPTION...]]]
# The sender's script creates the service $created, by default the one that begins the dialog.
answers() {
    printf '%s\n' "$(server Parts Stock Orders shop)" "$2" >depot.sql
    printf '%s\n' "$(server Sales "${created:-Orders}" Stock depot)" \
        "BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = ${4:-OFF};" "${3:-}" >shop.sql
    run --separate-stderr ssbroute where --json --instance shop=shop.sql --instance depot=depot.sql "${@:5}"
    local found
    found=$(python3 -c 'import json, sys; a = json.load(sys.stdin); print(a["verdict"], *sorted({d["id"] for d in a["diagnostics"]}))' <<<"$output")
    echo "$2 ${3:-}: $found"
    [ "$found" = "$1" ]
}

@test "harmless statements keep the verdict 'arrives'" {
    answers arrives ''
    answers arrives 'ALTER DATABASE Parts SET SINGLE_USER WITH ROLLBACK IMMEDIATE; ALTER DATABASE Parts SET MULTI_USER;'
    answers arrives 'ALTER DATABASE Parts SET QUERY_STORE (OPERATION_MODE = READ_ONLY);'
    answers arrives "RESTORE DATABASE Archive FROM DISK = 'archive.bak'; ALTER DATABASE Archive SET READ_ONLY;"
    answers arrives $'CREATE PROCEDURE Cleanup AS DROP ROUTE Peer;\nGO\nEXEC Report;'
    answers arrives "CREATE LOGIN broker WITH PASSWORD = '\$(Password)';"
    answers arrives '' "USE master; ALTER DATABASE Sales SET SINGLE_USER; EXEC sp_who; DROP DATABASE Sales;"
}

@test "an unavailable database blocks the message" {
    for mode in OFFLINE EMERGENCY read_only 'ENABLE_BROKER, SINGLE_USER WITH ROLLBACK IMMEDIATE'; do
        answers 'blocked database-unavailable' "ALTER DATABASE Parts SET $mode;"
    done
    answers 'blocked database-unavailable' 'ALTER DATABASE msdb SET SINGLE_USER;'
    answers 'blocked database-unavailable' '' 'ALTER DATABASE CURRENT SET SINGLE_USER;'
}

@test "an export shows whether a database is available" {
    exported() {
        printf '%s\n' name,is_broker_enabled,state_desc,is_read_only,user_access_desc msdb,1,ONLINE,0,MULTI_USER "Parts,1,$2" >databases.csv
        answers "$1" '' '' OFF --instance depot=databases.csv
    }
    exported arrives ONLINE,0,RESTRICTED_USER
    for row in SUSPECT,0,MULTI_USER ONLINE,1,MULTI_USER ONLINE,0,SINGLE_USER; do
        exported 'blocked database-unavailable' "$row"
    done
}

@test "a restored, renamed or detached database has an unknown state" {
    for statement in "RESTORE DATABASE Parts FROM DISK = 'parts.bak' WITH REPLACE" "RESTORE DATABASE @name FROM DISK = @file" \
        "EXEC sp_detach_db 'Parts'" "EXEC sys.sp_renamedb 'Parts', 'Old'" \
        'ALTER DATABASE Parts SET SINGLE_USER; ALTER DATABASE Parts MODIFY NAME = Old; ALTER DATABASE Old SET MULTI_USER'; do
        answers 'cannot-tell not-given' "USE master; $statement;"
    done
}

@test "a failover or a tail-log backup has an unknown effect" {
    answers arrives "BACKUP LOG Parts TO DISK = 'norecovery.trn' WITH INIT; ALTER AVAILABILITY GROUP Failover ADD DATABASE Parts;"
    answers arrives "BACKUP LOG Archive TO DISK = 'tail.trn' WITH NORECOVERY;"
    for statement in 'ALTER DATABASE Parts SET PARTNER FAILOVER' 'ALTER AVAILABILITY GROUP [Stock AG] FORCE_FAILOVER_ALLOW_DATA_LOSS' \
        "BACKUP LOG Parts TO DISK = 'tail.trn' WITH INIT, NORECOVERY" "BACKUP LOG @name TO DISK = @file WITH STANDBY = 'undo'"; do
        answers 'cannot-tell not-given' "USE master; $statement;"
    done
}

@test "a failover that runs on the new primary also affects the old one" {
    echo 'ALTER DATABASE Parts SET PARTNER FAILOVER;' >replica.sql
    answers 'cannot-tell not-given' '' '' OFF --instance replica=replica.sql
}

@test "a sending service that no file creates is assumed only if the database already exists" {
    answers arrives ''
    [[ $output != *'sending service'* ]]
    created=Unrelated answers 'blocked sending-service-missing' ''
    created=Unrelated database_statement=USE answers arrives ''
    [[ $output == *"'Sales' has the sending service 'Orders'"* ]]
    answers 'blocked sending-service-missing' '' \
        "DROP SERVICE Orders; BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;"
}

@test "a misspelled sending service gets a warning, and no executable return route" {
    local database_statement=USE
    for name in Ordrs orders; do
        created=$name answers 'cannot-tell sending-service-misspelled' ''
        created=$name answers 'blocked route-missing sending-service-misspelled' 'DROP ROUTE Peer;' '' OFF --fix "$name.fix.sql"
        grep '^ *-- *CREATE ROUTE' "$name.fix.sql"
    done
    answers arrives '' 'CREATE SERVICE Ordrs ON QUEUE Inbox;'
}

@test "calling a procedure that changes routes has an unknown effect" {
    answers 'cannot-tell not-given' $'CREATE PROCEDURE dbo.Cleanup AS DROP ROUTE Peer;\nGO\nEXEC cleanup;'
    answers 'cannot-tell not-given' $'CREATE PROC Cleanup @r sysname AS EXEC (\'DROP  ROUTE \' + @r);\nGO\nIF RAND() > 0.5 EXEC Cleanup Peer;'
}

@test "text that cannot be read has an unknown effect" {
    answers 'cannot-tell not-given' ':r missing.sql'
    answers 'cannot-tell not-given' "ALTER ROUTE Peer WITH ADDRESS = '\$(Address)';"
    answers 'cannot-tell not-given' "ALTER ENDPOINT Broker AS TCP (LISTENER_PORT = \$(Port));"
    answers 'cannot-tell not-given' 'DROP ROUTE Peer, Other;'
}

@test "an encrypted dialog needs a binding, and a binding needs master keys" {
    key="CREATE MASTER KEY ENCRYPTION BY PASSWORD = 'x';"
    binding="CREATE REMOTE SERVICE BINDING ToStock TO SERVICE 'Stock' WITH USER = depot;"
    answers arrives "$key" "$key $binding" ON
    answers 'cannot-tell remote-service-binding-missing' "$key" "$key" ON
    answers 'blocked master-key-missing' '' "$key $binding" OFF
}

@test "an export shows a master key that the server cannot open" {
    key="CREATE MASTER KEY ENCRYPTION BY PASSWORD = 'x';"
    binding="CREATE REMOTE SERVICE BINDING ToStock TO SERVICE 'Stock' WITH USER = depot;"
    printf '%s\n' name,is_broker_enabled,has_master_key,is_master_key_encrypted_by_server msdb,1,0,0 Parts,1,1,0 >databases.csv
    answers 'blocked master-key-not-openable' '' "$key $binding" ON --instance depot=databases.csv
}

@test "the sender's disabled queue is a warning" {
    answers 'cannot-tell queue-disabled' '' 'ALTER QUEUE Inbox WITH STATUS = OFF;'
}

@test "a fix in an unavailable database is not executed" {
    answers 'blocked route-missing' 'DROP ROUTE Peer;' '' OFF --fix fix.sql
    grep '^ *CREATE ROUTE' fix.sql
    answers 'blocked database-unavailable route-missing' 'DROP ROUTE Peer; ALTER DATABASE Parts SET READ_ONLY;' '' OFF --fix fix.sql
    grep '^ *-- *CREATE ROUTE' fix.sql
}

@test "a broker is not enabled, wherever its identifier is routed" {
    guid=11D8F523-9013-5224-8C87-20090D97734A
    printf '%s\n' name,is_broker_enabled,service_broker_guid msdb,1,NULL "Sales,0,$guid" >databases.csv
    for host in shop production; do
        answers 'blocked broker-disabled' "ALTER ROUTE Peer WITH BROKER_INSTANCE = '$guid', ADDRESS = 'TCP://$host:4022';" '' OFF \
            --instance shop=databases.csv --fix "$host.fix.sql"
    done
    grep '^ *-- *ALTER DATABASE Sales SET ENABLE_BROKER' shop.fix.sql
    grep '^ *-- *ALTER DATABASE Sales SET ENABLE_BROKER' production.fix.sql
}

# local_dialog STATEMENTS: a dialog that is delivered within one database, and more statements.
local_dialog() {
    printf '%s\n' "CREATE DATABASE Shop USE Shop CREATE QUEUE Q CREATE SERVICE Till ON QUEUE Q CREATE SERVICE Stock ON QUEUE Q ([DEFAULT])" \
        "BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock' WITH ENCRYPTION = OFF" GO "$@" >shop.sql
}

@test "the headline agrees with the verdict, and precedes the remarks on the input" {
    local_dialog "CREATE ROUTE R WITH ADDRESS = 'nonsense'"
    run -0 ssbroute where shop.sql
    [[ ${lines[0]} == "Stock from Shop: deliver"* && ${lines[-1]} == *"error:"* ]]
    run -1 ssbroute lint shop.sql
    [[ ${lines[0]} == "1 error"* ]]
    local_dialog "ALTER DATABASE Shop SET READ_ONLY"
    run -0 ssbroute where shop.sql
    [ "${lines[0]}" = "Stock from Shop: blocked" ]
    local_dialog "IF RAND() > 0.5 DROP SERVICE Stock"
    run -0 ssbroute where shop.sql
    [ "${lines[0]}" = "Stock from Shop: cannot tell" ]
    [ "$(grep -c 'RAND()' <<<"$output")" -eq 1 ]
    [[ $output != *"Add an export"* ]]
    answers 'blocked route-missing' 'DROP ROUTE Peer;'
    run -0 ssbroute where --instance shop=shop.sql --instance depot=depot.sql
    [ "${lines[0]}" = "shop: Stock from Sales: send to TCP://depot:4022, by route Peer, then blocked" ]
}

@test "identical answers are merged, and similar ones name their source" {
    local_dialog "BEGIN DIALOG @h FROM SERVICE Stock TO SERVICE 'Stock' WITH ENCRYPTION = OFF"
    echo "USE Shop BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock' WITH ENCRYPTION = OFF" >again.sql
    run -0 ssbroute where shop.sql again.sql
    [ "$(grep -c '^Stock from Shop' <<<"$output")" -eq 2 ]
    contains "shop.sql:2 and 1 more, from service 'Till'" "shop.sql:4, from service 'Stock'"
    run -0 ssbroute where --json shop.sql again.sql
    [ "${#lines[@]}" -eq 3 ]
}

@test "assumptions that the answer does not depend on are listed only with --assumptions" {
    local_dialog "CREATE DATABASE Lab IF RAND() > 0.5 DROP DATABASE Lab"
    for command in where lint; do
        run -0 ssbroute "$command" shop.sql
        [[ $output == *--assumptions* && $output != *RAND* ]]
        run -0 ssbroute "$command" --assumptions shop.sql
        [[ $output != *--assumptions* && $output == *"shop.sql:4"*RAND* ]]
    done
}

@test "a dialog in the dynamic SQL of a procedure is named as not evaluated" {
    local_dialog "CREATE PROC p AS" "EXEC ('BEGIN DIALOG @h FROM SERVICE Till TO SERVICE ''Other''')"
    run -0 ssbroute where shop.sql
    contains "Stock from Shop: deliver" "not used, at shop.sql:5" "dialog not evaluated"
}

@test "a dialog that cannot be parsed or evaluated is named as unused input, and fails no check" {
    local dialog='BEGIN DIALOG @h FROM SERVICE Till TO SERVICE' lost
    for lost in "CREATE PROC p AS $dialog [Stock]" \
        "CREATE PROC p AS CREATE EVENT NOTIFICATION n ON DATABASE FOR CREATE_TABLE TO SERVICE 'a', 'current database'" \
        "DECLARE @to sysname = dbo.Target() EXEC ('$dialog ' + @to)" \
        "DECLARE @more sysname = dbo.Options() EXEC ('$dialog ''Other'' WITH ' + @more)" \
        "$dialog \$(SQLCMDDBNAME)"; do
        local_dialog "" "$lost"
        run -0 ssbroute where --check shop.sql
        contains "Stock from Shop: deliver" "not used, at shop.sql:5" "dialog not evaluated"
        run -0 ssbroute lint --fail-on warning shop.sql
    done
    local_dialog "" "DECLARE @table sysname = dbo.Target() EXEC ('SET @a = 1 DROP ROUTE Spare ' + @table)"
    run -0 ssbroute where shop.sql
    [[ $output != *"dialog not evaluated"* ]]
}

@test "dynamic SQL that may not run keeps that note, and its errors stay silent" {
    local condition="IF OBJECT_ID('p', 'P') IS NULL"
    local_dialog "$condition" "EXEC ('CREATE PROC p AS EXEC (''BEGIN DIALOG @h FROM SERVICE Till TO SERVICE @to'')')"
    run -0 ssbroute where --check shop.sql
    contains "not used, at shop.sql:5" "dialog not evaluated"
    local_dialog "$condition" "EXEC ('CREATE ROUTE Spare WITH SERVICE_NAME = ''Other'', ADDRESS')"
    run -0 ssbroute import shop.sql
    [[ $output != *expected* ]]
    local_dialog "" "EXEC ('CREATE ROUTE Spare WITH SERVICE_NAME = ''Other'', ADDRESS')"
    run ssbroute import shop.sql
    contains expected
}

@test "a qualified name refers to the server with the short name" {
    local disable=$'\nALTER DATABASE Parts SET DISABLE_BROKER;'
    answers 'blocked broker-disabled' ":connect depot.example$disable"
    echo "$disable" >change.sql
    answers 'blocked broker-disabled' '' '' OFF --instance depot.example=change.sql
    printf ':connect %s\nCREATE DATABASE App;\nGO\n' db.east db.west db >three.sql
    run --separate-stderr ssbroute import three.sql
    [[ $stderr == *"'db' could be db.east or db.west"* ]]
}

@test "a script for one of two domains leaves its server in doubt until --alias binds it" {
    local scripts=$':connect depot.east\nALTER DATABASE Parts SET DISABLE_BROKER;\nGO\n:connect depot.west\nUSE App;'
    answers 'cannot-tell not-given' "$scripts"
    answers 'blocked broker-disabled' "$scripts" '' OFF --alias depot.east=depot --alias shop.east=shop
    # Without the sender's domain, its route to `depot` fits both computers.
    answers 'cannot-tell not-given' "$scripts" '' OFF --alias depot.east=depot
    contains 'it could be depot or depot.west'
}

@test "a saved import keeps servers whose names match" {
    local instance='"instance": {"databases": [{"name": "msdb", "routes": []}]}'
    echo "{\"instances\": [{\"name\": \"db\", $instance}, {\"name\": \"db.example\", $instance}]}" >saved.json
    printf ':connect db.example\nALTER DATABASE msdb SET DISABLE_BROKER;\n' >change.sql
    run ssbroute lint saved.json change.sql
    contains 'disabled-msdb db.example.msdb'
    [[ $output != *'disabled-msdb db.msdb'* ]]
    printf ':connect %s\nUSE App;\nGO\n' db db.east | ssbroute import - >saved.json
    run ssbroute lint saved.json change.sql
    contains 'disabled-msdb db.example.msdb'
}

@test "a service in master gets a warning and no fix, unless an export shows an enabled broker" {
    echo "USE master; CREATE QUEUE Q; CREATE SERVICE S ON QUEUE Q ([DEFAULT]);
          BEGIN DIALOG @h FROM SERVICE S TO SERVICE 'S' WITH ENCRYPTION = OFF;" >master.sql
    run ssbroute where master.sql
    contains 'USE may be missing'
    [[ $output != *'CREATE ROUTE'* ]]
    echo "CREATE ROUTE Here WITH ADDRESS = 'LOCAL'; ALTER DATABASE master SET ENABLE_BROKER;" >>master.sql
    run ssbroute where --json master.sql
    contains '"verdict":"cannot-tell"'
    run ssbroute lint master.sql
    contains 'warning disabled-broker'
    printf '%s\n' name,is_broker_enabled master,1 msdb,1 >databases.csv
    run ssbroute where --json master.sql databases.csv
    contains '"verdict":"arrives"'
}

@test "a route with its own name as the service is named if it leads to the target" {
    answers 'blocked route-missing' '' "ALTER ROUTE Peer WITH SERVICE_NAME = 'Peer';"
    contains 'Route Peer has its own name'
    answers 'blocked route-missing' '' "ALTER ROUTE Peer WITH SERVICE_NAME = 'Peer', ADDRESS = 'TCP://other:4022';"
    [[ $output != *'own name'* ]]
}

@test "a fix is withdrawn if its own address blocks the message" {
    # Two containers on one host. Each listens on port 4022, behind a port mapping.
    {
        echo ':connect docker,1402'
        server Parts Stock Orders docker | sed s/docker:4022/docker:5001/
        echo ':connect docker,1401'
        server Sales Orders Stock docker | sed s/docker:4022/docker:5002/
        echo "BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;"
    } >both.sql
    has_one_cause_and_no_fix() {
        run -0 --separate-stderr ssbroute where "$@"
        show
        [ "$(grep -c '^    cause' <<<"$output")" -eq 1 ]
        [[ $output == *'No fix is offered'*--alias* && $output != *'    fix'* ]]
    }
    has_one_cause_and_no_fix both.sql
    local aliases=(--alias 'docker:5001=docker,1401' --alias 'docker:5002=docker,1402')
    run -0 ssbroute where "${aliases[@]}" both.sql
    contains arrives:
    grep -v docker:5001 both.sql >one-way.sql
    has_one_cause_and_no_fix --alias docker:5002=docker,1402 one-way.sql
    run -0 ssbroute where "${aliases[@]}" one-way.sql
    contains '(verified)' "ADDRESS = 'TCP://docker:5001'"
}

@test "a queue or contract cannot be dropped while a service uses it" {
    lints() {
        echo "USE App; CREATE CONTRACT C ([DEFAULT] SENT BY ANY); CREATE QUEUE Q; CREATE SERVICE S ON QUEUE Q (C); $2" >app.sql
        run ssbroute lint app.sql
        [ "$status" -eq "$1" ]
    }
    lints 1 'DROP QUEUE dbo.q;'
    contains 3716 "service 'S'"
    lints 1 'DROP CONTRACT C;'
    lints 0 'DROP SERVICE S DROP CONTRACT C DROP QUEUE Q'
    lints 0 'ALTER SERVICE S (DROP CONTRACT C); DROP CONTRACT C; DROP QUEUE other.Q;'
    lints 0 'IF EXISTS (SELECT 1 FROM Settings) DROP SERVICE S; DROP QUEUE Q;'
}

@test "a guarded DROP QUEUE is checked against an export that names the queue" {
    echo '{"sys.services": [{"database_name": "App", "name": "S", "queue_schema": "app", "queue_name": "Q"}]}' >export.json
    ssbroute import export.json >saved.json
    lints() {
        echo "USE App; $2" >drop.sql
        for file in export.json saved.json; do
            run ssbroute lint $file drop.sql
            [ "$status" -eq "$1" ]
        done
    }
    lints 1 "IF OBJECT_ID('app.Q') IS NOT NULL DROP QUEUE app.Q;"
    contains 3716 "service 'S'"
    lints 1 "IF EXISTS (SELECT * FROM sys.service_queues WHERE name = 'Q') DROP QUEUE app.Q;"
    lints 0 "DROP SERVICE S; IF OBJECT_ID('app.Q') IS NOT NULL DROP QUEUE app.Q;"
    lints 0 "IF OBJECT_ID('dbo.Q') IS NOT NULL DROP QUEUE dbo.Q;"
}

@test "empty queues pass a check only if all of them were read" {
    # checks STATUS DATABASE_MEMBERS [QUEUE_ROW]
    checks() {
        echo "{\"sys.databases\": [{\"name\": \"App\", \"is_broker_enabled\": true$2}], \"sys.transmission_queue\": [${3:-}]}" >export.json
        ssbroute import export.json >saved.json
        for file in saved.json export.json; do
            run --separate-stderr ssbroute where --check $file
            [ "$status" -eq "$1" ]
        done
    }
    checks 0 ''
    contains 'No messages are waiting' 'no route was checked' '--to SERVICE --from DATABASE'
    run --separate-stderr ssbroute where --json export.json
    [ -z "$output" ]
    [[ $stderr == *'no route was checked'* ]]
    server Parts Stock Orders shop >depot.sql
    run ssbroute where --instance shop=export.json --instance depot=depot.sql
    [ "$status" -eq 2 ]
    checks 0 ', "read_error": "Not readable.", "role_desc": "SECONDARY"'
    checks 2 ', "read_error": "Lock timeout."'
    checks 2 ', "queue_error": "Lock timeout."'
    checks 2 '' '{"database_name": "App", "to_service_name": "", "message_count": 3}'
}

@test "a scenario's time is the default, unless an export is given too" {
    echo '{"now": "2020-01-01T00:00:00Z", "message": {"origin_database": "msdb", "to_service_name": "S"},
           "instance": {"databases": [{"name": "msdb", "routes": [
               {"name": "R", "address": "TCP://a:4022", "lifetime": "2021-01-01T00:00:00Z"}]}]}}' >scenario.json
    for command in where trace-route simulate; do
        run --separate-stderr ssbroute $command scenario.json
        local own=$output
        run --separate-stderr ssbroute $command --now 2020-01-01T00:00:00Z scenario.json
        [ "$output" = "$own" ]
        run --separate-stderr ssbroute $command --now 2022-01-01T00:00:00Z scenario.json
        [ "$output" != "$own" ]
    done
    run ssbroute lint scenario.json
    [[ $output != *expired-route* ]]
    printf '%s\n' name,is_broker_enabled msdb,1 >databases.csv
    run ssbroute lint scenario.json databases.csv
    contains expired-route
    contains 'system clock'
}

@test "a missing service names the drop or the uncalled procedure in another database" {
    local create='CREATE SERVICE Stock ON QUEUE Q ([DEFAULT])'
    printf '%s\n' 'CREATE DATABASE Sales USE Sales CREATE QUEUE Q CREATE SERVICE Orders ON QUEUE Q' \
        'CREATE DATABASE Parts USE Parts CREATE QUEUE Q' GO | tee dropped.sql >uncalled.sql
    printf '%s\n' "$create" 'DROP SERVICE Stock' >>dropped.sql
    run ssbroute where --from Sales --to Stock dropped.sql
    contains "Service 'Stock' in Parts is rejected or dropped at dropped.sql:5"
    echo "CREATE PROCEDURE Install AS $create" >>uncalled.sql
    run ssbroute where --from Sales --to Stock uncalled.sql
    contains "The procedure at uncalled.sql:4 creates service 'Stock', but nothing in the input calls it."
}

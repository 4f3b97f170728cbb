#!/usr/bin/env bats
# A failure that simulate or trace-route shows for scripts and exports may depend on missing input.

load ../../../cli/tests/commands

guid=6f9619ff-8b86-d011-b42d-00c04fc964ff

# Two dialogs. The one to Stock names an identifier, which only depot.csv gives.
servers() {
    cat >servers.sql <<SQL
:connect depot
CREATE ENDPOINT Gate STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER
CREATE DATABASE Yard USE Yard CREATE QUEUE Inbox
CREATE SERVICE Stock ON QUEUE Inbox ([DEFAULT]) CREATE SERVICE Prices ON QUEUE Inbox ([DEFAULT])
CREATE ROUTE Back WITH SERVICE_NAME = 'Till', ADDRESS = 'TCP://shop:4022'
GO
:connect shop
CREATE ENDPOINT Gate STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER
CREATE DATABASE Sales USE Sales CREATE QUEUE Inbox CREATE SERVICE Till ON QUEUE Inbox
CREATE ROUTE Out WITH ADDRESS = 'TCP://depot:4022'
BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock', '$guid' WITH ENCRYPTION = OFF
BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Prices' WITH ENCRYPTION = OFF
SQL
    printf '%s\n' server_name,name,service_broker_guid,is_broker_enabled "depot,Yard,$guid,1" >depot.csv
}

# notes COUNT ARGUMENTS...: the command gives a result, and prints the note that often on standard error.
notes() {
    run --separate-stderr ssbroute "${@:2}"
    show
    [ "$status" -le 1 ]
    [[ $output != *'counts as absent'* ]]
    [ "$(grep -c '^ssbroute: note: .*counts as absent.*ssbroute where' <<<"$stderr")" -eq "$1" ]
}

@test "every form of output has one note if a conversation fails, and none if all arrive" {
    servers
    run -0 ssbroute where --check servers.sql
    contains "cannot tell"
    local form words
    for form in simulate 'simulate --json' 'simulate --all' 'simulate --all --json' 'simulate --diagram -' \
        trace-route 'trace-route --json' 'trace-route --what-if link-down'; do
        read -ra words <<<"$form"
        notes 1 "${words[@]}" servers.sql
        notes 0 "${words[@]}" servers.sql depot.csv
    done
}

@test "missing acknowledgements are failures too, and share one note" {
    servers
    printf '%s\n' ':connect depot' 'USE Yard DROP ROUTE Back' >drop.sql
    notes 1 simulate servers.sql depot.csv drop.sql
    contains "not acknowledged" "not acknowledged"
    notes 1 simulate --all servers.sql depot.csv drop.sql
    notes 1 trace-route servers.sql depot.csv drop.sql
}

@test "only the conversation that is shown counts" {
    servers
    notes 0 simulate --conversation 'Prices from shop/Sales' servers.sql
    notes 1 simulate --conversation 'Stock from shop/Sales' servers.sql
    notes 0 trace-route --from Sales --to Stock servers.sql
    notes 1 trace-route --from Sales --to Prices --identifier "$guid" servers.sql
}

@test "a run that stops before it shows the failure has no note" {
    servers
    refused "missing/a.svg: could not be written" ssbroute simulate --diagram missing/a.svg servers.sql
}

@test "a failure in a timeline has no note" {
    cat >timeline.json <<'JSON'
{"start": "2026-01-01T00:00:00Z",
 "instances": [{"name": "shop", "instance": {"databases": [{"name": "msdb"}, {"name": "Sales", "services": ["Till"]}]}}],
 "conversations": [{"id": "c", "instance": "shop", "database": "Sales", "from_service_name": "Till", "to_service_name": "Stock"}],
 "events": [{"at": "2026-01-01T00:00:00Z", "event": "send", "message": "m", "conversation": "c"}]}
JSON
    notes 0 simulate timeline.json
    contains "still waiting"
    notes 0 trace-route timeline.json
    contains "message: waiting"
}

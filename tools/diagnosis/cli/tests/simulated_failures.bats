#!/usr/bin/env bats
# For scripts and exports, simulate and trace-route follow only the paths that the input determines.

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

@test "simulate leaves out a conversation whose path is unknown, and names what is missing" {
    servers
    run -0 --separate-stderr ssbroute simulate servers.sql
    contains 'Prices from shop/Sales: delivered'
    [[ $output != *Stock* && $stderr == *'Stock from shop/Sales: left out: cannot tell on depot: The service_broker_guid'* ]]
    run -0 ssbroute simulate servers.sql depot.csv
    contains 'Stock from shop/Sales: delivered'
}

@test "a server that was not given is not a server that is down" {
    servers
    sed -n '/:connect shop/,$p' servers.sql >shop.sql
    local form words
    for form in simulate 'simulate --all --json' trace-route 'trace-route --from Sales --to Prices' 'trace-route --what-if link-down'; do
        read -ra words <<<"$form"
        run -2 --separate-stderr ssbroute "${words[@]}" shop.sql
        [[ -z $output && $stderr == *'cannot tell: The server at TCP://depot:4022 was not given'* ]]
    done
}

@test "an endpoint that was not given may be stopped" {
    servers
    grep -v ENDPOINT servers.sql >routes.sql
    run -2 ssbroute trace-route --from Sales --to Prices routes.sql
    contains 'cannot tell' sys.service_broker_endpoints
    ssbroute trace-route --from Sales --to Prices servers.sql
}

@test "trace-route refuses only the conversation that depends on missing input" {
    servers
    refused 'cannot tell on depot: The service_broker_guid' ssbroute trace-route servers.sql
    refused 'cannot tell on depot: The service_broker_guid' ssbroute trace-route --from Sales --to Prices --identifier "$guid" servers.sql
    ssbroute trace-route --conversation 'Prices from shop/Sales' servers.sql
    ssbroute trace-route --from Sales --to Stock servers.sql
    ssbroute trace-route servers.sql depot.csv
    run -1 ssbroute trace-route --what-if link-down servers.sql
    contains 'stops Prices from shop/Sales' 'Stock from shop/Sales: not checked: cannot tell'
}

@test "a statement that may have run makes the path unknown, and one that has run blocks it" {
    servers
    printf '%s\n' ':connect depot' 'USE Yard' 'IF EXISTS (SELECT * FROM dbo.Flags)' 'DROP ROUTE Back' >maybe.sql
    refused 'cannot tell: The result depends on' ssbroute trace-route servers.sql depot.csv maybe.sql
    run -2 ssbroute simulate servers.sql depot.csv maybe.sql
    grep -v Flags maybe.sql >drop.sql
    run -1 ssbroute trace-route servers.sql depot.csv drop.sql
    contains 'message: delivered' 'reply: waiting'
    run -0 ssbroute simulate servers.sql depot.csv drop.sql
    contains 'not acknowledged'
}

@test "a service in master is traced only if an export gives the state of its broker" {
    printf '%s\n' 'USE master CREATE QUEUE Inbox CREATE SERVICE Till ON QUEUE Inbox ([DEFAULT])' \
        "CREATE ROUTE Here WITH ADDRESS = 'LOCAL'" \
        "BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Till' WITH ENCRYPTION = OFF" >master.sql
    refused "cannot tell: Service 'Till' is in master" ssbroute trace-route master.sql
    printf '%s\n' name,is_broker_enabled master,1 >databases.csv
    ssbroute trace-route databases.csv master.sql
}

@test "beside an unknown path, only the blocked one is shown as a failure" {
    servers
    printf '%s\n' ':connect shop' "USE Sales CREATE ROUTE Spare WITH ADDRESS = 'TCP://annex:4022'" \
        GO ':connect depot' 'USE Yard DROP SERVICE Prices' >change.sql
    run -1 --separate-stderr ssbroute trace-route --from Sales --to Prices servers.sql change.sql
    contains 'message: dropped, because of depot'
    [[ $output != *annex* && $stderr == *'one path is blocked'*'TCP://annex:4022 was not given'* ]]
    run -2 --separate-stderr ssbroute simulate servers.sql change.sql
    [[ $stderr == *'Prices from shop/Sales: left out: one path is blocked'* ]]
}

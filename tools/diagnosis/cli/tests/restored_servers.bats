#!/usr/bin/env bats
# Causes and fixes on a server without an endpoint, as after a restore.

load ../../../cli/tests/commands

# server MSDB_ROUTE SALES_ROUTE SERVICE [MORE_DATABASES]: writes test01.json, in which Sales has a message waiting for Stock.
# The routes and SERVICE are members of rows.
server() {
    cat >test01.json <<JSON
{"server_properties": [{"server_name": "TEST01"}],
 "sys.service_broker_endpoints": [],
 "sys.databases": [{"name": "msdb", "is_broker_enabled": true}, {"name": "Sales", "is_broker_enabled": true, "service_broker_guid": "$guid"}${4:-}],
 "sys.routes": [{"database_name": "msdb"$1}, {"database_name": "Sales"$2}],
 "sys.services": [{"database_name": "msdb"}, {"database_name": "Sales", "name": "Orders"}, {$3}],
 "sys.transmission_queue": [{"database_name": "Sales", "from_service_name": "Orders", "to_service_name": "Stock"}]}
JSON
}

guid=11111111-2222-4333-8444-555555555555
local_route=', "name": "AutoCreatedLocal", "address": "LOCAL"'
stock='"database_name": "Parts", "name": "Stock"'

@test "a route to the server's own address is the one that leads away from a local service" {
    local msdb_route
    for msdb_route in '' "$local_route"; do
        server "$msdb_route" ', "name": "ToStock", "remote_service_name": "Stock", "address": "TCP://TEST01:4022"' "$stock"
        run -0 ssbroute where test01.json
        contains 'route ToStock in Sales leads away'
        run -1 ssbroute lint test01.json
        contains 'route ToStock in Sales leads away'
    done
}

@test "without a network route, a missing service is also the cause for a message named with --to" {
    server "$local_route" "$local_route" '"database_name": "Sales"'
    run -0 ssbroute where --to Stock --from Sales test01.json
    contains "No database on this server has the service 'Stock'"
    [[ $output != *'CREATE ROUTE'* ]]
}

@test "a restoring database is not told to enable its broker" {
    server "$local_route" "$local_route" "$stock" ', {"name": "Parts", "is_broker_enabled": false, "state_desc": "RESTORING"}'
    run -0 ssbroute where test01.json
    contains 'Database Parts is restoring'
    [[ $output != *ENABLE_BROKER* ]]
    run -1 ssbroute lint test01.json
    contains 'Database Parts is restoring' '1 error'
    [[ $output != *ENABLE_BROKER* ]]
}

@test "NEW_BROKER runs only while the broker is disabled, and its note offers the repair for an original" {
    server "$local_route" "$local_route" "$stock" ", {\"name\": \"Parts\", \"is_broker_enabled\": false, \"service_broker_guid\": \"$guid\"}"
    run -0 ssbroute where --fix - test01.json
    contains "service_broker_guid = '$guid' AND is_broker_enabled = 0)" 'SET NEW_BROKER'
    run -0 ssbroute where test01.json
    contains 'If this database is the original, disable the broker of the copy'
}

@test "each undo statement has its own USE" {
    server "$local_route" '' "$stock"
    run -0 ssbroute where --fix - test01.json
    contains $'-- Undo:\n    -- USE Sales;\n    -- DROP ROUTE'
    server "$local_route" "$local_route" "$stock" ', {"name": "Parts", "is_broker_enabled": false}'
    run -0 ssbroute where --fix - test01.json
    contains $'-- Undo:\n    -- -- USE master;\n    -- -- ALTER DATABASE Parts SET DISABLE_BROKER'
}

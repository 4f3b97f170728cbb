#!/usr/bin/env bats
# Exports from a user's own query, which may lack rows or columns.

load ../../../cli/tests/commands

# Writes a database with two services, and an export of its routes without AutoCreatedLocal.
shop() {
    echo 'USE Shop CREATE QUEUE Inbox CREATE SERVICE Till ON QUEUE Inbox CREATE SERVICE Ledger ON QUEUE Inbox ([DEFAULT])' >shop.sql
    printf '%s\n' database_name,name,remote_service_name,broker_instance,address Shop,ToDepot,Stock,,TCP://depot:4022 >routes.csv
}

# gets VERDICT SERVICE FILE...
gets() {
    run -0 --separate-stderr ssbroute where --json --from Shop --from-service Till --to "${@:2}"
    show
    contains "\"verdict\":\"$1\""
}

@test "a query may have filtered out AutoCreatedLocal" {
    shop
    gets cannot-tell Ledger shop.sql routes.csv
    contains 'AutoCreatedLocal, which routes.csv does not list' 'collection query'
    ssbroute import shop.sql routes.csv >saved.json
    gets cannot-tell Ledger saved.json
    run -2 ssbroute trace-route --from Shop --from-service Till --to Ledger saved.json
    contains 'cannot tell' AutoCreatedLocal
    run ssbroute import --emit tsql saved.json
    contains "'Shop' may have AutoCreatedLocal"
    echo Shop,AutoCreatedLocal,,,LOCAL >>routes.csv
    gets arrives Ledger shop.sql routes.csv
}

@test "a script, a status or the collection query shows that AutoCreatedLocal was dropped" {
    shop
    echo 'USE Shop DROP ROUTE AutoCreatedLocal' >drop.sql
    gets blocked Ledger shop.sql drop.sql routes.csv
    gets blocked Ledger shop.sql routes.csv drop.sql
    printf '%s\n' database_name,to_service_name,transmission_status 'Shop,Ledger,No route matches the destination service name.' >queue.csv
    gets blocked Ledger shop.sql routes.csv queue.csv
    contains '"grade":"verified"'
    sed -i s/Ledger/Billing/ queue.csv
    gets blocked Ledger shop.sql queue.csv routes.csv
    echo '{"server_properties": [{"is_sysadmin": true}], "sys": {"routes": [{"database_name": "Shop"}]}}' >collected.json
    gets blocked Ledger shop.sql collected.json
}

@test "a guarded script settles whether AutoCreatedLocal exists" {
    shop
    local exists="EXISTS (SELECT * FROM sys.routes WHERE name = 'AutoCreatedLocal')"
    echo "USE Shop IF $exists DROP ROUTE AutoCreatedLocal" >drop.sql
    echo "USE Shop IF NOT $exists CREATE ROUTE AutoCreatedLocal WITH ADDRESS = 'LOCAL'" >create.sql
    gets blocked Ledger shop.sql routes.csv drop.sql
    gets arrives Ledger shop.sql routes.csv create.sql
    gets arrives Ledger shop.sql routes.csv drop.sql create.sql
    echo "USE Shop IF $exists AND RAND() = 1 DROP ROUTE AutoCreatedLocal" >drop.sql
    gets cannot-tell Ledger shop.sql routes.csv drop.sql
    sed -i "s/'LOCAL'/'TCP:\/\/depot:4022'/" create.sql
    gets cannot-tell Ledger shop.sql routes.csv create.sql
}

@test "an unnamed export is refused if a script connects to a server with its database" {
    shop
    sed -i '1i :connect shop01' shop.sql
    run -2 ssbroute where --from Shop --to Ledger shop.sql routes.csv
    contains 'routes.csv' 'shop01' '--instance'
    gets cannot-tell Ledger shop.sql --instance shop01=routes.csv
}

@test "routes without names are not taken for databases" {
    shop
    printf '%s\n' database_name,remote_service_name,broker_instance,address,is_broker_enabled Shop,Ledger,,TCP://depot:4022,1 >routes.csv
    run -2 ssbroute where --from Shop --to Ledger shop.sql routes.csv
    contains 'both sys.databases and sys.routes'
}

@test "an identifier that a script looks up is stale if a later partial export changes it, and in doubt if complete exports disagree" {
    shop
    echo "BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Ledger', 'current database' WITH ENCRYPTION = OFF" >>shop.sql
    for n in 1 2; do
        guid=${n}18c991e-7802-41ae-863a-d1d522b37bef
        printf '%s\n' name,service_broker_guid,is_broker_enabled "Shop,$guid,1" >"$n.csv"
        cat >"$n.json" <<EOF
{"server_properties": [{"server_name": "shop01"}],
 "sys.databases": [{"name": "Shop", "service_broker_guid": "$guid", "is_broker_enabled": true}],
 "sys.routes": [{"database_name": "Shop", "name": "AutoCreatedLocal", "remote_service_name": null, "broker_instance": null, "address": "LOCAL"}],
 "sys.services": [{"database_name": "Shop", "name": "Till"}, {"database_name": "Shop", "name": "Ledger"}],
 "sys.service_broker_endpoints": [], "sys.transmission_queue": []}
EOF
    done
    for format in csv json; do
        run -0 ssbroute where --json shop.sql "1.$format" "1.$format"
        contains '"verdict":"arrives"'
    done
    run -0 ssbroute where --json shop.sql 1.csv 2.csv
    contains '"verdict":"blocked"' 118c991e-7802-41ae-863a-d1d522b37bef
    run -0 ssbroute where --json shop.sql 1.json 2.json
    contains '"verdict":"cannot-tell"' 'differs between 1.json and 2.json'
}

@test "AutoCreatedLocal does not matter to a service of another server" {
    shop
    gets blocked Billing shop.sql routes.csv
}

@test "AutoCreatedLocal does not matter to a message that arrives without it" {
    shop
    echo Shop,ToLedger,Ledger,,LOCAL >>routes.csv
    gets arrives Ledger shop.sql routes.csv
}

@test "routes without their lifetimes are assumed not to have expired" {
    shop
    gets cannot-tell Stock shop.sql routes.csv
    contains lifetimes-not-given
    ssbroute import shop.sql routes.csv >before.json
    run -0 ssbroute lint before.json
    contains 'has expired'
    sed -i '1s/$/,lifetime/; 2s/$/,NULL/' routes.csv
    gets cannot-tell Stock shop.sql routes.csv
    [[ $output != *lifetimes-not-given* ]]
    ssbroute import shop.sql routes.csv >after.json
    run -0 ssbroute diff before.json after.json
    contains "before.json: no route has expired"
}

@test "grouped rejections are leftovers only if the newest is known to be old" {
    shop
    local header=database_name,to_service_name,from_service_name,transmission_status,message_count,enqueue_time
    local row='Shop,Ledger,Till,Service Broker received an error message on this conversation.,40,2020-01-01 10:00'
    printf '%s\n' "$header" "$row" >queue.csv
    gets cannot-tell Ledger shop.sql queue.csv
    contains newest_enqueue_time
    printf '%s\n' "$header" "$row" "${row/40/1}" >queue.csv
    gets cannot-tell Ledger shop.sql queue.csv
    printf '%s\n' "$header,newest_enqueue_time" "$row,2020-01-02 10:00" >queue.csv
    gets arrives Ledger shop.sql queue.csv
}

@test "a status in another language may be a failed connection, which other services need too" {
    local exports=$BATS_TEST_DIRNAME/../../../../docs/guide/exports
    printf '%s\n' ':connect PARTS01' "USE Parts CREATE ROUTE Back WITH ADDRESS = 'TCP://sales01:4022'" \
        'CREATE QUEUE Quotes CREATE SERVICE Prices ON QUEUE Quotes ([DEFAULT])' GO \
        ':connect SALES01' "USE Sales CREATE ROUTE ToPrices WITH SERVICE_NAME = 'Prices', ADDRESS = 'TCP://parts01:4022'" >setup.sql
    python3 -c 'import json, sys; d = json.load(sys.stdin); d["sys"].pop("transmission_queue"); json.dump(d, sys.stdout)' <"$exports/sales01.json" >sales.json
    with_status() {
        printf '%s\n' server_name,database_name,to_service_name,from_service_name,transmission_status,enqueue_time \
            "SALES01,Sales,Prices,OrderEntry,$1,2026-01-01 08:00" >queue.csv
        run -0 ssbroute where --json --from Sales --to OrderParts sales.json "$exports/parts01.json" setup.sql queue.csv
    }
    with_status 'Fehler beim Verbindungshandshake.'
    contains '"verdict":"cannot-tell"'
    with_status 'The target service name could not be found.'
    contains '"verdict":"arrives"'
}

@test "an older export is skipped only if all of a saved import is newer" {
    local whole=$BATS_TEST_DIRNAME/../../../../docs/guide/exports/parts01.json day
    for day in 01 02 03; do sed -E "s/(\"utc_time\": ?\")2026-01-01/\\12026-01-$day/" "$whole" >"$day.json"; done
    ssbroute import 01.json 03.json >saved.json
    run -0 ssbroute import saved.json 02.json
    contains 'this export is skipped'
    echo '{"server_properties": [{"server_name": "PARTS01", "utc_time": "2026-01-03T00:00:00"}]}' >clock.json
    ssbroute import 01.json clock.json >saved.json
    run -2 ssbroute import saved.json 02.json
    contains 'give the original exports'
}

@test "a message whose time cannot be read is still waiting" {
    shop
    printf '%s\n' database_name,to_service_name,enqueue_time Shop,Ledger,40:12.0 >queue.csv
    gets cannot-tell Ledger shop.sql queue.csv
    printf '%s\n' database_name,to_service_name Shop,Ledger >queue.csv
    gets arrives Ledger shop.sql queue.csv
}

@test "a time from Windows PowerShell is used only if its zone does not matter" {
    shop
    echo '[{"database_name": "Shop", "name": "R", "remote_service_name": "Stock", "address": "LOCAL", "lifetime": "/Date(1767225600000)/"}]' >routes.json
    refused 'routes.json: line 1' ssbroute import routes.json
    [[ $stderr == *'time zone'* ]]
    echo '[{"database_name": "Shop", "to_service_name": "Ledger", "enqueue_time": "/Date(1767225600000)/"}]' >queue.json
    run --separate-stderr ssbroute where --json --now 2026-01-01T05:00:00Z shop.sql queue.json
    [[ $stderr == *'time zone'* && $output == *'"verdict":"cannot-tell"'* ]]
    run ssbroute where --json --now 2026-01-02T00:00:00Z shop.sql queue.json
    contains '"backlog"'
}

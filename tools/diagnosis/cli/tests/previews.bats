#!/usr/bin/env bats
# Previews of generated fixes, in each form of the command line.

load ../../../cli/tests/commands

# server NAME SERVICE PEER PEER_SERVICE ENDPOINT_STATE: writes NAME.sql and NAME-route.sql.
server() {
    printf '%s\n' ":connect $1" "CREATE ENDPOINT Gate STATE = $5 AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER" \
        "CREATE DATABASE App USE App CREATE QUEUE Inbox CREATE SERVICE $2 ON QUEUE Inbox ([DEFAULT])" GO >"$1.sql"
    printf '%s\n' ":connect $1" "USE App CREATE ROUTE Out WITH SERVICE_NAME = '$4', ADDRESS = 'TCP://$3:4022'" >"$1-route.sql"
}

stopped_target() {
    server shop Orders depot Stock STARTED
    server depot Stock shop Orders STOPPED
    cat depot-route.sql >>depot.sql
    printf '%s\n' database_name,to_service_name,from_service_name,transmission_status,message_count \
        "App,Stock,Orders,Connection attempt failed with error: '10061(refused)'.,7" >queue.csv
    input=(--instance shop=shop.sql --instance shop=shop-route.sql --instance shop=queue.csv --instance depot=depot.sql)
}

fix_unblocks() {
    run -1 ssbroute where --check --fix fix.sql "$@"
    run -0 ssbroute where --check "$@" fix.sql
    contains 'cannot tell' 'fix.sql had not run when 7 messages'
}

@test "a generated fix is a preview for servers that only scripts describe" {
    stopped_target
    fix_unblocks "${input[@]}"
    fix_unblocks --instance shop=queue.csv --instance shop=shop.sql --instance shop=shop-route.sql --instance depot=depot.sql
    fix_unblocks --instance shop=shop.sql --instance shop=queue.csv --instance shop=shop-route.sql --instance depot=depot.sql
    mkdir shop
    cp shop.sql shop/create.sql
    cp queue.csv shop-route.sql shop
    fix_unblocks --instance shop=shop --instance depot=depot.sql
}

@test "every form of the result states the assumption, which fails no check" {
    stopped_target
    fix_unblocks "${input[@]}"
    for command in 'where --summary' 'where --json' 'lint --fail-on warning' 'lint --json' 'lint --format sarif'; do
        read -ra words <<<"$command"
        run -0 ssbroute "${words[@]}" "${input[@]}" fix.sql
        contains 'fix.sql had not run when 7 messages' 'replace the scripts with new exports'
    done
}

@test "the scripts after a generated fix are read after it, with their variables" {
    stopped_target
    fix_unblocks "${input[@]}"
    mkdir later
    echo ':setvar State STOPPED' >variables.sql
    printf '%s\n' ':connect depot' "ALTER ENDPOINT Gate STATE = \$(State)" >later/stop.sql
    iconv -t UTF-16 fix.sql >resaved.sql
    run -0 ssbroute where --check "${input[@]}" resaved.sql
    for later in later/stop.sql later; do
        run -1 ssbroute where --check "${input[@]}" variables.sql fix.sql "$later"
        contains 'is stopped'
    done
}

@test "a generated fix stays a preview among other scripts for its server" {
    stopped_target
    fix_unblocks "${input[@]}"
    printf '%s\n' ':connect depot' 'USE App CREATE QUEUE Spare' >spare.sql
    sed '/ALTER ENDPOINT/s/STARTED/STOPPED/' fix.sql >ineffective.sql
    run -1 ssbroute where --check "${input[@]}" ineffective.sql spare.sql
    run -0 ssbroute where --check "${input[@]}" ineffective.sql spare.sql fix.sql
    run -0 ssbroute where --check "${input[@]}" fix.sql spare.sql
    contains 'shop: fix.sql had not run when 7 messages'
}

@test "a generated fix gets no credit for a repair by a later script" {
    stopped_target
    fix_unblocks "${input[@]}"
    server depot Stock shop Orders STARTED
    printf '%s\n' database_name,to_service_name,from_service_name,transmission_status,enqueue_time \
        'App,Stock,Orders,,2020-01-01 10:00:00' >queue.csv
    run -0 ssbroute where "${input[@]}" fix.sql depot-route.sql
    contains 'then cannot tell'
    [[ $output != *'had not run'* ]]
}

@test "a generated fix earns 'arrives' only if the order shows that it is newer than the queue" {
    server shop Orders depot Stock STARTED
    server depot Stock shop Orders STARTED
    printf '%s\n' server_name,database_name,to_service_name,from_service_name,transmission_status,enqueue_time \
        'shop,App,Stock,Orders,,2020-01-01 10:00:00' >queue.csv
    run -1 ssbroute where --check --fix fix.sql shop.sql shop-route.sql queue.csv depot.sql
    run -0 ssbroute where --json shop.sql shop-route.sql queue.csv depot.sql fix.sql
    contains '"verdict":"cannot-tell"' 'list the setup scripts as file arguments before the export'
    run -0 ssbroute where --json shop.sql shop-route.sql depot.sql queue.csv fix.sql
    contains '"verdict":"arrives"'
}

# Writes fix.sql, and five copies that have nothing left to repair.
six_fixes() {
    stopped_target
    fix_unblocks "${input[@]}"
    for number in {1..5}; do cp fix.sql "again$number.sql"; done
}

@test "only the last five fixes are previews for a server that only scripts describe" {
    six_fixes
    run -0 ssbroute where --check "${input[@]}" fix.sql again{1..4}.sql fix.sql
    [[ $output != *'last five'* ]]
    run -1 ssbroute where --check "${input[@]}" fix.sql again*.sql
    [ "$(grep -c 'fix.sql: note: .*last five' <<<"$output")" -eq 1 ]
    [[ $output != *'is stopped'* && $output != *'was not used'* ]]
    sed '/ALTER ENDPOINT/s/STARTED/STOPPED/' fix.sql >ineffective.sql
    run -0 ssbroute lint --fail-on warning "${input[@]}" ineffective.sql again*.sql
    contains 'last five' 'as a file argument'
}

@test "every fix is a preview if the setup precedes the queue" {
    six_fixes
    run -0 ssbroute where --check shop.sql shop-route.sql depot.sql --instance shop=queue.csv fix.sql again*.sql
    contains '6 scripts, starting with fix.sql, had not run'
}

@test "the limit on fixes is not mentioned without waiting messages, or for exported servers" {
    six_fixes
    run -0 ssbroute lint shop.sql shop-route.sql depot.sql fix.sql again*.sql
    [[ $output != *'last five'* ]]
    ssbroute import "${input[@]}" >saved.json
    run -0 ssbroute where --check saved.json fix.sql again*.sql
    [[ $output != *'last five'* ]]
}

# Writes an export of shop, and two later migrations for that server.
past_migrations() {
    stopped_target
    fix_unblocks "${input[@]}"
    echo '{"server_properties": [{"server_name": "shop"}], "sys.databases": [{"name": "App", "is_broker_enabled": true}]}' >shop.json
    printf '%s\n' ':connect SHOP' 'USE App CREATE QUEUE Spare' >spare.sql
    migrations=(shop.sql fix.sql spare.sql shop-route.sql)
}

@test "a script that would move past its server's export is refused" {
    past_migrations
    for export in shop.json --instance=shop=shop.json; do
        run -2 ssbroute lint "${migrations[@]}" "$export" --instance depot=depot.sql
        contains 'spare.sql: ' 'follows a generated fix' shop.json 'list the exports last'
    done
    ssbroute import shop.sql >saved.json
    run -2 ssbroute lint depot.sql fix.sql shop-route.sql --instance shop=saved.json
    contains 'shop-route.sql: ' saved.json 'replace it with its exports'
}

@test "a script that passes no export of its own server is accepted" {
    past_migrations
    sed s/SHOP/depot/ spare.sql >other.sql
    sed s/shop/depot/ shop.json >depot.json
    for files in "depot.sql ${migrations[*]} shop.json" \
        'shop.sql shop.json fix.sql shop-route.sql --instance depot=depot.sql' \
        'depot.sql shop.sql shop-route.sql fix.sql other.sql --instance shop=shop.json' \
        'depot.sql shop.sql shop-route.sql fix.sql --instance depot=depot.json'; do
        read -ra words <<<"$files"
        run -0 ssbroute lint "${words[@]}"
        [[ $output != *'generated fix'* ]]
    done
}

#!/usr/bin/env bats
# An error in the input fails a check, and never earns an all-clear.

load ../../../cli/tests/commands

# sales BATCH: writes sales.sql, where BATCH follows the creation of the target service without GO.
sales() {
    printf '%s\n' 'CREATE DATABASE Sales;' GO 'USE Sales;' 'CREATE QUEUE Inbox;' 'CREATE SERVICE Orders ON QUEUE Inbox;' GO \
        'CREATE SERVICE Stock ON QUEUE Inbox ([DEFAULT]);' "$1" GO \
        "BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;" >sales.sql
}

@test "a missing GO before a definition fails both checks" {
    sales 'CREATE VIEW Totals AS SELECT 1 AS n;'
    run -1 ssbroute lint sales.sql
    contains 'sales.sql:8:1: error: message 111'
    run -1 ssbroute where --check sales.sql
    contains 'cannot tell' 'error: message 111'
    run -0 ssbroute where --check --lenient sales.sql
    sales $'GO\nCREATE VIEW Totals AS SELECT 1 AS n;'
    run -0 ssbroute lint sales.sql
    run -0 ssbroute where --check sales.sql
}

@test "where --check fails for an error even if the message arrives, but not for a warning" {
    sales $'GO\nDROP ROUTE Absent;'
    run -1 ssbroute where --check --json sales.sql
    contains '"verdict":"arrives"' error
    run -0 ssbroute where sales.sql
    sales $'GO\n:setvar Host depot\n:setvar Peer $(Host)'
    run -0 ssbroute where --check sales.sql
    contains warning:
}

@test "the statements after a rejected :connect do not change the previous server" {
    sales ''
    printf '%s\n' ':connect sales01' "$(<sales.sql)" GO ':connect "depot -U app"' 'USE Sales;' 'DROP SERVICE Stock;' >both.sql
    run -1 ssbroute where --check --json both.sql
    contains '"verdict":"arrives"' 'error: :connect: expected HOST'
}

@test "an import of a later format needs a newer release, whatever its members, also in a folder" {
    local members
    sales ''
    mkdir deploy
    mv sales.sql deploy
    for members in '"clusters": []' '"findings": []' '"timeline": {}' '"sys": {}' '"instances": [{"file": "sales.sql"}]'; do
        echo "{$members, \"ssbroute_import\": 2}" >deploy/saved.json
        run -2 ssbroute where deploy/saved.json
        contains saved.json 'needs a newer release'
        run -2 ssbroute lint deploy
        contains saved.json 'needs a newer release'
    done
}

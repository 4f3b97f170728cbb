#!/usr/bin/env bats
# Tests the npm package.

load packages

@test "the package provides a working command line and library" {
    as_documented 'npm install ./ssbroute-VERSION.tgz'
    is_ssbroute npx --no-install ssbroute

    sed 's/orderparts/OrderParts/' sales.sql >fixed.sql
    run_isolated npx --no-install ssbroute diff sales.sql fixed.sql
    [[ $output == *'+ send to TCP://parts.example:4022'* ]]
    run_isolated npx --no-install ssbroute import sales.sql
    [ "$status" -eq 0 ]
    [[ $output == *'"OrderPartsRoute"'* ]]
    run_isolated npx --no-install ssbroute where --fix fix.sql sales.sql
    echo '-- mine' >>fix.sql
    run_isolated npx --no-install ssbroute where --fix fix.sql sales.sql
    grep -q 'ALTER ROUTE' fix.sql
    grep -q mine fix.sql.bak

    has_manual node_modules/ssbroute/ssbroute.1
    [ -s node_modules/ssbroute/completion.bash ]
    run_isolated node --input-type=module --eval 'import { lint } from "ssbroute"; console.log(lint("CREATE DATABASE Sales").findings.length)'
    [ "$output" = 0 ]
}

#!/usr/bin/env bats
# Folders, wildcards and projects on disk. The rules themselves are tested in src/import.

load commands

migrations() {
    mkdir -p deploy/later deploy/.git
    echo "USE Sales CREATE ROUTE R WITH ADDRESS = 'TCP://old:1'" >deploy/2.sql
    echo "USE Sales ALTER ROUTE R WITH ADDRESS = 'TCP://new:1'" >deploy/10.SQL
    echo "USE Sales ALTER ROUTE R WITH ADDRESS = 'TCP://newest:1'" >deploy/later/1.sql
    echo "USE Sales DROP ROUTE AutoCreatedLocal" >deploy/.git/old.sql
}

@test "a folder is read recursively, and skipped files are named" {
    migrations
    ln -s .. deploy/later/loop
    truncate -s 1G deploy/sales.bak
    run -0 ssbroute import --instance sales01=deploy/
    contains "skipped 1 file" sales.bak '"name": "Sales"' AutoCreatedLocal TCP://newest:1
}

@test "wildcards are expanded" {
    migrations
    run -0 ssbroute import --instance 'sales01=./deploy/*.sql'
    contains TCP://new:1
    run -0 ssbroute import "$PWD/dep*/**/*.sql"
    contains TCP://newest:1
    refused "deploy/*.csv: no file matches" ssbroute import 'deploy/*.csv'
}

@test "a file counts once under any spelling" {
    migrations
    ln -s deploy/2.sql link.sql
    run -0 ssbroute import deploy "$PWD/deploy/2.sql" link.sql
    [[ $output != *DEFINE-11* ]]
}

@test "a folder without input is refused" {
    mkdir none
    refused "none: the folder is empty" ssbroute import none
    echo "Call Ann" >none/notes.txt
    refused "none: found no script" ssbroute import none
}

@test "a large project gives one line, as a file, as a folder, and from inside" {
    cp -r "$BATS_TEST_DIRNAME/../../../docs/guide/Sales" .
    mkdir Sales/Tables Sales/bin
    for n in {1..335}; do echo "CREATE TABLE T$n (id int)" >"Sales/Tables/T$n.sql"; done
    echo "DROP ROUTE Absent" >Sales/bin/publish.sql
    mv Sales/Routes.sql Sales/routes.sql
    cd Sales
    for path in ../Sales ../Sales/Sales.sqlproj . Sales.sqlproj; do
        run -0 --separate-stderr ssbroute import "$path"
        show
        [ "${#stderr_lines[@]}" -eq 1 ]
        [[ $stderr == *"Sales.sqlproj: read as a database project (database Sales, 338 files)" ]]
        contains TCP://parts01:4022
    done
}

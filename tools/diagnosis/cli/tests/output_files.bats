#!/usr/bin/env bats
# Output files, through where --fix. All commands share the mechanism.

setup() {
    mkdir "$BATS_TEST_TMPDIR/work"
    cd "$BATS_TEST_TMPDIR/work" || return
    cat >sales.sql <<'SQL'
CREATE DATABASE Sales;
GO
USE Sales;
CREATE ROUTE PartsRoute WITH SERVICE_NAME = 'parts', ADDRESS = 'TCP://parts.example:4022';
SQL
    cp sales.sql ../original
}

fix() { "$SSBROUTE" where --to Parts --from Sales --fix "$@"; }

protects_input() {
    run fix "$@"
    [ "$status" -eq 2 ]
    [[ $output == *"refusing to overwrite input file $1"* ]]
    cmp sales.sql ../original
}

@test "an input is protected under any name" {
    ln -s sales.sql symbolic.sql
    ln sales.sql hard.sql
    for name in ./sales.sql "$PWD/sales.sql" symbolic.sql hard.sql; do protects_input "$name" sales.sql; done
}

@test "the diagram cannot replace the fix" {
    run fix out.svg --diagram ./out.svg sales.sql
    [ "$status" -eq 2 ]
    [ ! -e out.svg ]
}

@test "an input is protected however it was read" {
    protects_input sales.sql --instance sales=sales.sql
    echo ':r sales.sql' >main.sql
    protects_input sales.sql main.sql
    protects_input ./sales.sql - <sales.sql
}

@test "--fix *.sql leaves the first script alone" {
    echo 'CREATE DATABASE Accounts;' >accounts.sql
    run fix ./*.sql
    [ "$status" -eq 2 ]
    [ "$(cat accounts.sql)" = 'CREATE DATABASE Accounts;' ]
}

@test "--fix backs up its earlier script if the text differs, and says so" {
    fix fix.sql sales.sql
    cp fix.sql ../first
    run "$SSBROUTE" where --to Other --from Sales --fix fix.sql sales.sql
    [[ $output == *backup*fix.sql.bak* ]]
    cmp fix.sql.bak ../first
}

@test "--fix recognizes its script after an editor has saved it as UTF-16" {
    fix - sales.sql | iconv -f UTF-8 -t UTF-16 >fix.sql
    cp fix.sql ../first
    fix fix.sql sales.sql
    cmp fix.sql.bak ../first
}

@test "--fix replaces only its own scripts" {
    "$SSBROUTE" import --emit tsql sales.sql >copy.sql
    { echo '-- Release 7' && fix - sales.sql; } >pasted.sql
    cp "$BATS_TEST_DIRNAME/../../../../docs/guide/exports/sales01.json" export.json
    cp export.json export.sql
    ln -s export.json link.sql
    echo 'DROP ROUTE Old; -- ask first' >notes.txt
    for name in export.json export.sql link.sql notes.txt copy.sql pasted.sql; do
        cp -L "$name" ../before
        run "$SSBROUTE" lint --fix "$name" sales.sql
        [ "$status" -eq 2 ]
        [[ $output == *"refusing to replace $name"* ]]
        cmp "$name" ../before
    done
    fix fix.txt sales.sql
    fix fix.txt sales.sql
    [ -z "$(find . -name '*.bak')" ]
}

@test "links and permissions survive" {
    install -m 640 /dev/null target.sql
    ln -s target.sql fix.sql
    fix fix.sql sales.sql
    [ -L fix.sql ]
    grep -q ROUTE target.sql
    [ "$(stat -c %a target.sql)" = 640 ]
}

@test "a failed write keeps the old file and leaves nothing behind" {
    fix fix.sql sales.sql
    cp fix.sql ../old
    with_full_disk() { ulimit -f 0 && "$@"; }
    run with_full_disk fix fix.sql sales.sql
    [ "$status" -eq 2 ]
    cmp fix.sql ../old
    [ "$(ls -A)" = $'fix.sql\nsales.sql' ]
}

@test "- and /dev/stdout are standard output" {
    for name in - /dev/stdout; do
        echo earlier >log
        fix "$name" sales.sql >>log
        [ "$(head -n 1 log)" = earlier ]
        grep -q '^-- ' log
    done
    [ "$(ls -A)" = $'log\nsales.sql' ]
}

@test "a pipe is written in place" {
    mkfifo pipe
    timeout 60 cat pipe >received &
    fix pipe sales.sql
    wait $!
    [ -p pipe ]
    grep -q ROUTE received
}

#!/usr/bin/env bats
# No command repeats the strings, comments or logins of a script. Each test puts the marker "hush" there.

load ../../../cli/tests/commands

route="CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://depot:4022';"

# script BATCH: a database with a dialog, whose route is up to BATCH.
script() {
    printf '%s\n' 'CREATE DATABASE Sales;' GO 'USE Sales;' 'CREATE QUEUE Inbox;' 'CREATE SERVICE Orders ON QUEUE Inbox;' GO "$1" GO \
        'USE Sales;' "BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;"
}

# outputs INPUT: everything that the commands write about INPUT. They must not reject it, unless $worst_status is 2.
outputs() {
    local command
    script '' >plain.sql
    for command in 'where --explain --assumptions' 'where --summary' 'where --json' 'where --fix -' 'where --diagram -' \
        'lint --assumptions' 'lint --json' 'lint --format sarif' 'lint --fix -' 'diff plain.sql' 'diff --json plain.sql' \
        import 'import --emit tsql'; do
        # shellcheck disable=SC2086 # a command has several words
        ssbroute $command "$1" 2>&1 || [ $? -le "${worst_status:-1}" ] || return
    done
}

# reports TEXT INPUT: the outputs have TEXT, which shows that they mention the marked place, but they lack the marker.
reports() {
    outputs "$2" >outputs.txt
    grep -qF -- "$1" outputs.txt || { echo "not reported: $1"; return 1; }
    ! grep -i hush outputs.txt
}

# quotes TEXT BATCH
quotes() {
    script "$2" >marked.sql
    reports "$1" marked.sql
}

@test "a condition is quoted up to its first string or comment" {
    quotes 'IF EXISTS (SELECT * FROM Vault WHERE word = ...' "IF EXISTS (SELECT * FROM Vault WHERE word = N'hush') $route"
    quotes 'WHILE dbo.Unlocks(...' "WHILE dbo.Unlocks(\"hush\") = 1 $route"
    quotes 'IF dbo.Unlocks(...' "IF dbo.Unlocks(/* hush */) = 1 $route"
    quotes 'IF dbo.Unlocks(...' "IF dbo.Unlocks(-- hush"$'\n'") = 1 $route"
    quotes 'IF dbo.Unlocks(...' "IF dbo.Unlocks(0x0200AB) = dbo.hush() $route"
    quotes 'not evaluated: PWDCOMPARE(...' ":setvar Word hush"$'\n'"IF PWDCOMPARE('\$(Word)', 0x01) = 0 THROW 50000, 'hush', 1; $route"
}

@test "dynamic SQL is quoted up to its first string" {
    quotes 'dynamic SQL CREATE MASTER KEY ENCRYPTION BY PASSWORD = ...' \
        "DECLARE @salt sysname = dbo.Salt(); EXEC ('CREATE MASTER KEY ENCRYPTION BY PASSWORD = ''hush' + @salt + '''');"
}

@test "a syntax error does not quote a string" {
    quotes 'found a string' "CREATE ROUTE R WITH ADDRESS = 'LOCAL' N'hush';"
    quotes 'found text in double quotes' 'CREATE ROUTE R WITH ADDRESS = "hush";'
    quotes 'found text directly after a string' \
        "CREATE ROUTE R WITH ADDRESS = 'LOCAL; CREATE LOGIN app WITH PASSWORD = 'hush'; PRINT ';"
    quotes 'found [Spare ...' "CREATE ROUTE R WITH ADDRESS = 'LOCAL' [Spare"$'\n'"'hush'];"
    quotes '<word, ...> is a template parameter' "CREATE MASTER KEY ENCRYPTION BY PASSWORD = '<word, sysname, hush>';"
}

@test "a login does not become the name of a server" {
    local server
    for server in 'sales01 -U app -P hush' $'sales01\t/P hush' -Phush 'Server=sales01;Pwd=hush' sqlserver://app:hush@sales01 \
        'sales01 app hush' 'sales01;app;hush' 'sales01 –P hush' $'sales01\xC2\xA0-P\xC2\xA0hush' 'sales01,1433 hush'; do
        quotes 'error: :connect: expected HOST' ":connect \"$server\""
    done
    quotes 'error: :connect: expected HOST' $':setvar Server "sales01 -P hush"\n:connect $(Server)'
    quotes sales01 ':connect sales01 -U hush -P hush'
}

@test "each refused :connect names another unknown server" {
    printf '%s\n' ':setvar Server "sales01 app hush"' ':connect $(Server)' 'CREATE DATABASE Sales;' | tee one.sql >two.sql
    run --separate-stderr ssbroute import one.sql two.sql
    [ "$(grep -o '"name": *"$(unknown server [0-9-]*)"' <<<"$output" | sort -u | wc -l)" -eq 2 ]
    [[ $stderr != *'already exists'* ]]
    quotes sales01 ':connect "sales01 , 1433"'
}

@test "a script that lacks any one of its delimiters keeps its passwords" {
    local text at refused=0
    text=$(script "USE [Sales]; EXEC sp_setapprole 'app', 'hush'; CREATE QUEUE [Spare];
CREATE CONTRACT \"Terms\" ([DEFAULT] SENT BY ANY);
:setvar Word \"hush\"
IF EXISTS (SELECT * FROM [Sales].sys.routes) CREATE LOGIN app WITH PASSWORD = 'hush';
IF EXISTS (SELECT * FROM [Sales].sys.services) $route
:connect depot -U app -P hush
EXEC ('USE [Sales]; OPEN MASTER KEY DECRYPTION BY PASSWORD = ''hush''; DROP ROUTE [Old]');")
    for ((at = 0; at < ${#text}; at++)); do
        [[ ${text:at:1} == [][\'\"] ]] || continue
        printf '%s\n' "${text:0:at}${text:at+1}" >typo.sql
        { ssbroute import typo.sql; ssbroute where --fix - typo.sql; ssbroute lint --format sarif typo.sql; } >outputs.txt 2>&1 || true
        if grep -i hush outputs.txt; then cat typo.sql; return 1; fi
        if grep -q 'is a closing ] or quote missing' outputs.txt; then refused=$((refused + 1)); fi
    done
    [ "$refused" -gt 5 ]
}

@test "a name that has swallowed other statements makes every command refuse its file" {
    script $'USE [Sales;\nCREATE MASTER KEY ENCRYPTION BY PASSWORD = \'hush\';\nCREATE QUEUE [Spare];' >marked.sql
    worst_status=2 reports 'marked.sql: line 7: a name or string runs on' marked.sql
    run ssbroute import marked.sql
    [ "$status" -eq 2 ]
    quotes "O'Brien's" "CREATE ROUTE [O'Brien's] WITH ADDRESS = 'LOCAL';"
}

@test "invalid JSON and a table without a known column are not quoted" {
    mkdir deploy
    script "$route" >deploy/sales.sql
    echo '{"ConnectionStrings": {"Sales": "Password=hush",}}' >deploy/settings.json
    echo '{"instances": "hush' >deploy/saved.json
    printf '%s,app,hush\n' sales01 depot >deploy/logins.csv
    worst_status=2 reports 'invalid JSON' deploy/settings.json
    worst_status=2 reports saved.json deploy/saved.json
    worst_status=2 reports 'a table without any column of a catalog view' deploy/logins.csv
    worst_status=2 reports deploy deploy
    run ssbroute decide - <<<'{"instance": "hush" hush}'
    [ "$status" -eq 2 ]
    [[ $output == *'syntax error'* && $output != *hush* ]]
}

@test "skipped prose and files are not quoted" {
    quotes 'skipped as prose' "Here's the login: hush"
    mkdir deploy
    script "$route" >deploy/sales.sql
    echo 'hush is the password' >deploy/notes.txt
    printf 'Server=%s;User=app;Password=hush\n' sales01 depot >deploy/connections.txt
    reports notes.txt deploy
    worst_status=2 reports 'expected T-SQL' deploy/notes.txt
    worst_status=2 reports 'expected T-SQL' deploy/connections.txt
}

@test "names and paths are quoted whole" {
    quotes "IF EXISTS (SELECT * FROM [Kid's--toys] WHERE word = ..." "IF EXISTS (SELECT * FROM [Kid's--toys] WHERE word = 'hush') $route"
    quotes "kid's--toys.sql: cannot open" ":r kid's--toys.sql"
    quotes 'the variable toy--box is not defined' "CREATE ROUTE R WITH ADDRESS = '\$(toy--box)';"
}

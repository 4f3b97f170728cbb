#!/usr/bin/env bats
# --server: with a scripted sqlcmd, and with the real go-sqlcmd against a TDS stand-in on loopback.

load ../../../cli/tests/commands

setup() {
    cd "$BATS_TEST_TMPDIR" || return
    root=$BATS_TEST_DIRNAME/../../../..
    cp "$root"/docs/guide/exports/*.json .
    mkdir tmp
    export TMPDIR=$PWD/tmp SQLCMDPASSWORD='correct horse'
    stand_ins=()
}

teardown() { [ "${#stand_ins[@]}" -eq 0 ] || kill "${stand_ins[@]}"; }

# scripted BODY: ./sqlcmd logs its arguments and runs BODY with $server and $out.
scripted() {
    cat >sqlcmd <<'SH'
#!/bin/bash
echo "$*" >>arguments
while [ $# -gt 0 ]; do case $1 in -S) server=$2 ;; -o) out=$2 ;; esac; shift; done
SH
    echo "$1" >>sqlcmd
    chmod +x sqlcmd
}

# unicode_sqlcmd KIND BODY: ./sqlcmd saves what BODY prints, as that kind of sqlcmd does with -u. go-sqlcmd writes a
# byte order mark, and ODBC sqlcmd does not.
unicode_sqlcmd() {
    local mark=''
    [ "$1" = odbc ] || mark='\xFF\xFE'
    scripted "set -o pipefail; { printf '$mark'; ($2) | sed 's/\$/\\r/' | iconv -f UTF-8 -t UTF-16LE; } >\"\$out\""
}

# Starts the servers $sales and $parts, and sets the options in $real. Arguments go to `openssl req`.
start_stand_ins() {
    local sqlcmd=$root/build-sqlcmd/bin/sqlcmd name
    [ -x "$sqlcmd" ] || skip "go-sqlcmd is not installed; ./dev sqlcmd installs it from conda-forge"
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes "$@" -subj /CN=stand-in -keyout server.pem -out server.pem
    for name in sales01 parts01; do
        mkfifo "$name.port"
        python3 "$BATS_TEST_DIRNAME/tds_server.py" "$name" 3>&- &
        stand_ins+=($!)
    done
    sales=127.0.0.1,$(timeout 60 cat sales01.port)
    parts=127.0.0.1,$(timeout 60 cat parts01.port)
    export HOME=$PWD
    real=(--sqlcmd "$sqlcmd" --user dba)
}

@test "by default, sqlcmd comes from PATH, uses integrated authentication and validates the certificate" {
    scripted 'cp "$server.json" "$out"'
    PATH=$PWD:$PATH run -0 ssbroute import --server sales01 --server parts01 --server SALES01
    contains '"name": "sales01"' '"name": "parts01"'
    [ "$(grep -c -- ' -N -b .* -E$' arguments)" -eq 2 ]
    [ -z "$(ls tmp)" ]
}

@test "both kinds of sqlcmd: the export is read from the server, as a file and in a folder" {
    local kind
    sed -i 's/ToParts/ZuGrößen/' sales01.json
    for kind in go odbc; do
        unicode_sqlcmd "$kind" 'tr -d "\n" <sales01.json; printf "\n\n"'
        mkdir "$kind"
        ./sqlcmd -o "$kind/export.json"
        run -0 ssbroute import --sqlcmd ./sqlcmd --server sales01
        contains ZuGrößen
        run -0 ssbroute import "$kind/export.json"
        contains ZuGrößen
        run -0 ssbroute import "$kind"
        contains ZuGrößen
    done
}

@test "both kinds of sqlcmd: the server's error is shown" {
    local kind
    for kind in go odbc; do
        unicode_sqlcmd "$kind" 'echo "Msg 297, Level 16, State 1"; echo "The user lacks permission."; exit 1'
        refused "a: sqlcmd ended with status 1: Msg 297, Level 16, State 1 The user lacks permission." \
            ssbroute where --sqlcmd ./sqlcmd --server a
    done
}

@test "a script is applied to the live server" {
    scripted 'cp "$server.json" "$out"'
    echo "USE Sales; ALTER ROUTE ToParts WITH ADDRESS = 'TCP://parts02:4022'" >change.sql
    run -0 ssbroute where --sqlcmd ./sqlcmd change.sql --server sales01
    contains TCP://parts02:4022
}

@test "two names for one server are refused" {
    scripted 'cp sales01.json "$out"'
    refused "listener: this is the same server as sales01" ssbroute import --sqlcmd ./sqlcmd --server sales01 --server listener
}

@test "the password appears neither in arguments nor in errors, and no shell sees the server name" {
    scripted 'echo "rejected $SQLCMDPASSWORD" >&2; exit 1'
    refused 'a$HOME\b: sqlcmd ended with status 1: rejected ***' ssbroute lint --sqlcmd ./sqlcmd --user dba --server 'a$HOME\b'
    grep -qF -- '-S a$HOME\b -d' arguments
    run -1 grep horse arguments
}

@test "invalid options start nothing" {
    scripted 'exit 1'
    SQLCMDPASSWORD='' refused "--user: set the environment variable SQLCMDPASSWORD" ssbroute import --sqlcmd ./sqlcmd --user dba --server a
    refused "--server: the value is empty" ssbroute import --sqlcmd ./sqlcmd --server ''
    refused "--server: invalid server name" ssbroute import --sqlcmd ./sqlcmd --server 'Server=a;Password=b'
    refused "./absent: cannot start the program" ssbroute import --sqlcmd ./absent --server a
    [ ! -e arguments ]
}

@test "a fix script connects by the name given to --server, not by the one that the server reports" {
    cp sales01.json shop.json
    cp parts01.json depot.json
    scripted 'cp "$server.json" "$out"'
    run -0 ssbroute where --sqlcmd ./sqlcmd --server shop --server depot --fix -
    contains $':connect depot\n'
}

@test "a missing or truncated export is a failure" {
    scripted 'true'
    refused "a: sqlcmd returned no export" ssbroute where --sqlcmd ./sqlcmd --server a
    scripted 'head -c 600 sales01.json >"$out"'
    refused "a: line " ssbroute where --sqlcmd ./sqlcmd --server a
}

@test "at most four servers are queried at a time, and a timeout ends them all" {
    scripted 'echo $$ >>pids; exec sleep 60'
    run -2 ssbroute where --sqlcmd ./sqlcmd --server-timeout 2 --server={a,b,c,d,e,f}
    contains "timed out after 2 s"
    [ "$(wc -l <pids)" -le 4 ]
    while read -r pid; do run -1 kill -0 "$pid"; done <pids
    [ -z "$(ls tmp)" ]
}

@test "an interrupt removes the temporary files" {
    local signal
    for signal in TERM HUP; do
        scripted "echo \$\$ >child; kill -$signal \$PPID; exec sleep 60"
        refused "--server: interrupted" env --default-signal=HUP "$SSBROUTE" where --sqlcmd ./sqlcmd --server a
        [ -z "$(ls tmp)" ]
        run -1 kill -0 "$(<child)"
    done
}

@test "a hangup after the export ends the program" {
    scripted 'cp "$server.json" "$out"'
    mkfifo fix.sql map.svg
    # Once the script is written, the export is over and the program waits for a reader of the map.
    env --default-signal=HUP "$SSBROUTE" where --sqlcmd ./sqlcmd --server sales01 --fix fix.sql --diagram map.svg 3>&- &
    local program=$! ended=0
    timeout 60 cat fix.sql
    kill -HUP "$program"
    exec 9<>map.svg
    wait "$program" || ended=$?
    [ "$ended" -eq 129 ]
}

@test "go-sqlcmd: two servers are diagnosed with one command" {
    start_stand_ins
    run ssbroute lint "${real[@]}" --trust-server-certificate --server "$sales" --server "$parts"
    contains no-way-back
    [[ $(<sales01.sql) == *"$(ssbroute import --queries)"* ]]
}

@test "go-sqlcmd: Unicode and spaces survive the row boundaries" {
    start_stand_ins
    local text
    text=$(printf 'Größe%5000s倉庫' '')
    sed -i "s/\"transmission_status\": \"\"/\"transmission_status\": \"$text\"/" sales01.json
    run -0 ssbroute import "${real[@]}" --trust-server-certificate --server "$sales"
    contains "$text"
}

@test "go-sqlcmd: the documented command writes a readable export" {
    start_stand_ins
    ssbroute import --queries >queries.sql
    read -ra options < <(sed -n 's/^-- *sqlcmd -S SERVER -E //p' queries.sql)
    "${real[1]}" -S "$sales" -U dba -C "${options[@]}"
    run -0 ssbroute import export.json
    contains ToParts
}

@test "go-sqlcmd: a self-signed certificate is rejected by default" {
    start_stand_ins
    refused "$sales: sqlcmd ended with status 1" ssbroute where "${real[@]}" --server "$sales"
    [[ $stderr == *x509*--trust-server-certificate* ]]
}

@test "go-sqlcmd: a failed login shows the server's message" {
    start_stand_ins
    SQLCMDPASSWORD=wrong refused "$sales: " ssbroute where "${real[@]}" --trust-server-certificate --server "$sales"
    [[ $stderr == *"Login failed for user 'dba'."* ]]
}

@test "go-sqlcmd: an error on one server gives no partial answer" {
    start_stand_ins
    printf 'There is insufficient system memory.' >parts01.error
    refused "$parts: " ssbroute where "${real[@]}" --trust-server-certificate --server "$sales" --server "$parts"
    [[ $stderr == *"insufficient system memory"* ]]
}

@test "go-sqlcmd: a trusted certificate may have a negative serial number" {
    start_stand_ins -set_serial -5
    run -0 ssbroute import "${real[@]}" --trust-server-certificate --server "$sales"
    contains ToParts
}

@test "go-sqlcmd: a fix script reaches the given host and port with a SQL login, unattended" {
    start_stand_ins
    ssbroute where --user dba --instance "$sales=sales01.json" --instance "$parts=parts01.json" --fix fix.sql
    grep -qF ":connect $parts " fix.sql
    run -1 grep horse fix.sql
    run ! "${real[1]}" -S "$sales" -U dba -N -b -i fix.sql </dev/null
    contains certificate
    "${real[1]}" -S "$sales" -U dba -N -b -C -i fix.sql </dev/null
    grep -q 'CREATE ROUTE' parts01.sql
    run -1 grep 'CREATE ROUTE' sales01.sql
}

@test "go-sqlcmd: a copy goes to the named targets and not to its source" {
    start_stand_ins
    ssbroute import --emit tsql "${real[@]}" --trust-server-certificate --server "$sales" >copy.sql
    rm sales01.sql
    "${real[1]}" -S "$parts" -U dba -C -i copy.sql </dev/null
    [[ $(<parts01.sql) == *"@@SERVERNAME, N'')) IN (UPPER(N'SALES01'))"*"CREATE DATABASE Sales"* ]]
    [ ! -e sales01.sql ]

    rm parts01.sql
    ssbroute import --emit tsql --user dba sales01.json parts01.json >copies.sql
    "${real[1]}" -S "$parts" -U dba -C -i copies.sql -v "Target_SALES01=$parts" -v "Target_PARTS01=$sales" </dev/null
    grep -q 'CREATE DATABASE Sales' parts01.sql
    grep -q 'CREATE DATABASE' sales01.sql
    run -1 grep 'CREATE DATABASE Sales' sales01.sql
}

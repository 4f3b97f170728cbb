#!/usr/bin/env bats
# Tests the Windows program under Wine.

load packages

setup_file() {
    # Initialize Wine here, because its first start is noisy.
    export WINEPREFIX=$BATS_FILE_TMPDIR/wine WINEDEBUG=-all WINEDLLOVERRIDES='mscoree=d;mshtml=d'
    wine cmd /c exit &>/dev/null
    local archive=ssbroute-$VERSION-windows-x86_64
    unzip -q "${BATS_TEST_DIRNAME%/*}/dist/$archive.zip" -d "$BATS_FILE_TMPDIR"
    export PROGRAM=$BATS_FILE_TMPDIR/$archive
}

teardown_file() { wineserver --kill; }

@test "the program diagnoses a script and runs the conformance suite" {
    documented ssbroute-VERSION-windows-x86_64.zip
    cp "$PROGRAM"/* .
    is_ssbroute wine ssbroute.exe
    conforms wine ssbroute.exe
    has_manual ssbroute.1
    [ -s completion.bash ]
}

@test "an implementation that cannot start is reported immediately" {
    run_isolated wine "$PROGRAM/ssbroute.exe" conform --impl nonesuch
    [ "$status" -eq 2 ]
    [[ $output == *'--impl nonesuch: '*'status 9009'* ]]
}

@test "UTF-16 scripts and paths with spaces or non-ASCII letters work" {
    mkdir 'Vertrieb Süd'
    cp "$PROGRAM/ssbroute.exe" 'Vertrieb Süd/Prüfer.exe'
    { printf '\xff\xfe' && sed 's/orderparts/Aufträge/' sales.sql | iconv -t UTF-16LE; } >'Vertrieb Süd/für 東京.sql'
    prints 'Aufträge from Sales: send to TCP://parts.example:4022' \
        wine 'Vertrieb Süd\Prüfer.exe' where --to Aufträge --from Sales 'Vertrieb Süd\für 東京.sql'
    run_isolated wine 'Vertrieb Süd\Prüfer.exe' where 'fehlt für 東京.sql'
    [[ $output == *'fehlt für 東京.sql'* ]]
    run_isolated wine 'Vertrieb Süd\Prüfer.exe' conform --filter 'examples/*' --impl '"Vertrieb Süd\Prüfer.exe" serve'
    [ "$status" -eq 0 ]
}

@test "a path that starts with a slash is not treated as an option" {
    prints 'OrderParts from Sales: delay' wine "$PROGRAM/ssbroute.exe" where "$PWD/sales.sql"
}

@test "the output is byte for byte the same as on Linux" {
    local command
    for command in import 'lint --ignore route-for-another-service' 'where --fix fix.sql'; do
        # shellcheck disable=SC2086  # a command and its options
        wine "$PROGRAM/ssbroute.exe" $command sales.sql >windows
        [ ! -e fix.sql ] || mv fix.sql windows.sql
        # shellcheck disable=SC2086
        "$CHECKOUT/build/ssbroute" $command sales.sql >linux
        [ -s linux ]
        cmp linux windows
    done
    [ -s fix.sql ]
    cmp fix.sql windows.sql
}

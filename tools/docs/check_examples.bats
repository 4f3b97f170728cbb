#!/usr/bin/env bats
# Plants stale examples to confirm that check_examples.py reports them.

# check PICTURE [OUTPUT]: checks a page with a command that draws the map.
check() {
    printf '%s\n' '```console' "\$ ssbroute where --diagram $1 docs/guide/exports" "${@:2}" '```' >"$BATS_TEST_TMPDIR/page.md"
    run "$BATS_TEST_DIRNAME/check_examples.py" "$SSBROUTE" "$BATS_TEST_TMPDIR/page.md"
}

@test "both the text and the picture of a command with --diagram are compared" {
    check docs/pictures/map.svg
    [[ $output == *$'\nok 2 '* ]]
    check docs/pictures/map.svg 'stale text'
    [[ $output == *'not ok 2 '*'OrderParts from Sales'* ]]
    check docs/pictures/network-route.svg
    [[ $output == *'not ok 2 '*'network-route.svg is out of date'* ]]
}

@test "a missing path fails the check" {
    python3 -c 'import jsonschema' || skip 'python3-jsonschema is not installed'
    run "$BATS_TEST_DIRNAME/check_examples.py" "$SSBROUTE" "$BATS_TEST_DIRNAME/../../README.md" missing
    [ "$status" -eq 1 ]
    [ "$output" = 'missing: no such file or folder' ]
}

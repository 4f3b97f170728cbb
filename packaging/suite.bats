#!/usr/bin/env bats
# Tests the archive of cases with Python alone.

bats_require_minimum_version 1.5.0
load packages

unpack() {
    as_documented 'tar -xzf ssbroute-VERSION-suite.tar.gz'
    cp -r "$CHECKOUT/conformance/implementations/python" router
    cp "$CHECKOUT/conformance/tests/test_implementations/always.py" .
    cd ssbroute-"$VERSION"-suite || return
}

# harness STATUS FILE ADAPTER...
harness() {
    local expected=$1 file=$2
    shift 2
    run_isolated python3 harness.py "$file" python3 "$@"
    [ "$status" -eq "$expected" ]
}

@test "a correct router passes every decision and every invalid scenario" {
    unpack
    local count
    count=$(wc -l <decisions.jsonl)
    [ "$count" -gt 8000 ]
    harness 0 decisions.jsonl ../router/router.py --answer permitted
    [ "$output" = "$count cases: $count conforms" ]
    harness 0 invalid.jsonl ../router/router.py
    [[ $output =~ ^([0-9]+)\ cases:\ ([0-9]+)\ conforms$ ]]
}

@test "the archive has the rules, the readings and no broken link" {
    unpack
    grep -q '^### MATCH-1$' spec/routing.md
    grep -qF '[expiry-instant](readings.md#expiry-instant)' spec/routing.md
    run -0 "$CHECKOUT/tools/docs/check_links.py" .
    [[ $output == *' - spec/readings.md'* ]]
    [[ $output != *'not ok'* ]]
}

@test "wrong, incomplete and absent answers do not pass, and another answer to an open reading does" {
    unpack
    grep -v '^{"id":"derived/' decisions.jsonl >golden.jsonl
    harness 1 golden.jsonl ../router/router.py --deviate names-without-case
    [[ $output == *'fails rules/names-and-nulls/'* ]]
    harness 1 golden.jsonl ../router/router.py --deviate choose-0-takes-one --answer permitted
    harness 1 golden.jsonl ../always.py '{"unsupported": "everything"}'
    harness 1 invalid.jsonl ../always.py '{"outcome": {"outcome": "drop"}}'
    harness 1 invalid.jsonl ../always.py '{"error": "no"}'
    harness 1 timelines.jsonl ../router/router.py
    harness 1 golden.jsonl ../router/router.py --reading forwarding-inactive=delay
    harness 0 golden.jsonl ../router/router.py --reading route-identifier=not-carried
    [[ $output == *' contested' ]]
}

@test "the SQL Server scripts cover the examples and readings, and the cleanup covers their databases" {
    unpack
    cd sql-server
    [ -s README.md ]
    grep -q '^-- Case examples/' cases.sql
    grep -q '^-- Case readings/' cases.sql
    grep -q '^-- Or, if dynamic-routing-order ' cases.sql
    run ! grep -q 'CREATE ENDPOINT' cases.sql
    grep -q 'CREATE ENDPOINT' instance-wide.sql
    local name
    while read -r name; do grep -qF "DROP DATABASE $name" cleanup.sql; done < <(sed -n 's/^CREATE DATABASE //p' instance-wide.sql | sort -u)
}

@test "the archive has the files that its README lists, and every schema that another refers to" {
    unpack
    grep -q "ssbroute $VERSION " README.md
    local file
    while read -r file; do [ -s "$file" ]; done < <(sed -n 's/^| `\([a-z./]*\)` |.*/\1/p' README.md)
    while read -r file; do [ -s "schemas/$file" ]; done < <(grep -ohE '"\$ref": "[a-z-]+\.schema\.json' schemas/* | cut -d'"' -f4)
}

#!/usr/bin/env bats
# The examples of docs/scenarios.md that are not console blocks.

load commands

docs=$BATS_TEST_DIRNAME/../../../docs

# test_router SED-SCRIPT: runs the example on an edited copy of its router.
test_router() {
    python3 -c 'import hypothesis, pytest' || skip "pytest or Hypothesis is not installed"
    cp "$docs/oracle/test_router.py" .
    sed "$1" "$docs/oracle/router.py" >router.py
    run env PATH="$(dirname "$SSBROUTE"):$PATH" python3 -m pytest --quiet --hypothesis-seed 1
    echo "$output"
}

@test "serve gives the replies that the page shows" {
    sed -n "s/^echo '\(.*\)' | ssbroute serve$/\1/p" "$docs/scenarios.md" >requests
    prints "$(grep '^{"id":' "$docs/scenarios.md")" ssbroute serve <requests
    [ "${#lines[@]}" -eq 2 ]
}

@test "the page shows the pytest example as it is" {
    run -0 python3 "$docs/../tools/docs/check_excerpts.py" "$docs/scenarios.md"
    [[ ${lines[1]} == ok* ]]
}

@test "the pytest example passes a correct router" {
    test_router ''
    [ "$status" -eq 0 ]
    contains "1 passed"
}

@test "the pytest example fails a router that prefers catch-all routes" {
    test_router 's/named or catch_all/catch_all or named/'
    [ "$status" -eq 1 ]
    contains MATCH-2 "1 failed"
}

#!/usr/bin/env bats
# Known failures of an implementation whose answers vary.

load conform

never=1000000

# wrong_every N ARGUMENTS...: runs conform with a new request log.
wrong_every() {
    rm -f requests.log
    conform --impl "python3 ${here@Q}/test_implementations/scripted.py $1" "${@:2}"
}
requests() { wc -l <requests.log; }

@test "an intermittent failure is recorded and confirmed, and its fix is reported" {
    absent
    run -0 wrong_every 9 --cases corpus
    run -0 wrong_every 9 --cases corpus --update-known known.txt
    shows 'a rarer failure can be missed'
    grep -qx 'violates one/absent' known.txt
    run -0 wrong_every 9 --cases corpus --known known.txt
    run -0 wrong_every 100 --cases corpus --known known.txt
    run -1 wrong_every $never --cases corpus --known known.txt
    shows 'remove `violates one/absent`'
}

@test "an unlisted failure fails the run, although a repetition would pass" {
    absent
    : >known.txt
    run -0 wrong_every $never --cases corpus --known known.txt
    run -1 wrong_every "$(requests)" --cases corpus --known known.txt
    shows 'add `violates one/absent`'
}

@test "a case that fails in two ways keeps the worse verdict" {
    two_outcomes
    local errs="9 '{\"error\": \"no\"}'"
    run -0 wrong_every "$errs" --cases corpus --update-known known.txt
    grep -qx 'error two/either' known.txt
    run -0 wrong_every "$errs" --cases corpus --known known.txt
}

@test "a deterministic router gets one extra round for an update, and none for a check" {
    local cases
    cases=$(conform --list --cases "$examples" | wc -l)
    run -0 wrong_every $never --cases "$examples" --update-known known.txt
    shows_not '^note'
    [ "$(requests)" -le $((3 * cases + 5)) ]
    run -0 wrong_every $never --cases "$examples" --known known.txt
    [ "$(requests)" -le $((cases + 5)) ]
}

@test "a sequence is repeated whole, and other cases are not repeated" {
    local step
    for step in alone cache.first cache.changed cache.restored; do
        printf '{"id": "derived/a/b/%s", "permitted": [{"outcome": "drop"}], "scenario": %s}\n' $step \
            '{"instance": {"databases": [{"name": "msdb", "is_broker_enabled": false}]}, "message": {"to_service_name": "'$step'"}}'
    done >cases.jsonl
    echo 'violates derived/a/b/cache.changed' >known.txt
    run -0 wrong_every 10 --cases cases.jsonl --known known.txt
    [ "$(grep -c alone requests.log)" -eq 1 ]
    [ "$(grep -o 'cache[.a-z]*' requests.log | paste - - - | sort -u)" = $'cache.first\tcache.changed\tcache.restored' ]
}

@test "an intermittent tolerated reply is recorded and confirmed, and fails a list without it" {
    printf '{"id": "a/mirrored", "permitted": [{"outcome": "drop"}], "scenario": {"message": {"to_service_name": "S"}, %s}}\n' \
        '"instance": {"databases": [{"name": "msdb", "routes": [
            {"name": "R", "remote_service_name": "S", "address": "TCP://a:1", "mirror_address": "TCP://b:1"}]}]}' | tr -d '\n' >cases.jsonl
    local error="'{\"error\": \"no\"}'"
    run -0 wrong_every "9 $error" --cases cases.jsonl --update-known known.txt
    grep -qx 'differs a/mirrored' known.txt
    run -0 wrong_every "100 $error" --cases cases.jsonl --known known.txt
    run -1 wrong_every $never --cases cases.jsonl --known known.txt
    shows 'remove `differs a/mirrored`'
    run -0 wrong_every $never --cases cases.jsonl --update-known known.txt
    run -1 wrong_every "1 $error" --cases cases.jsonl --known known.txt
    shows 'add `differs a/mirrored`'
}

#!/usr/bin/env bats
# How readings are judged, in both decisions and timelines.

load conform

# ID=ANSWER for each answer that is not preferred.
other_answers() {
    python3 -c 'import json, sys
for name, reading in json.load(sys.stdin)["$defs"]["any_readings"]["properties"].items():
    print(name, reading["enum"][1], sep="=")' <"$root/spec/schema/profile.schema.json"
}

# declare_settled ID=ANSWER...: writes settled.json, with those of the answers that reverse the default profile.
declare_settled() {
    python3 -c 'import json, sys
settled = json.load(sys.stdin)["readings"]
print(json.dumps({"readings": dict(one.split("=") for one in sys.argv[1:] if one.split("=")[0] in settled)}))' "$@" \
        <"$root/spec/profiles/default.json" >settled.json
}

# passes_with_readings OPTIONS ID=ANSWER...: `serve` passes both suites with these answers, and no others are inferred.
passes_with_readings() {
    local options=$1 suite
    shift
    declare_settled "$@"
    for suite in --no-derived --timelines; do
        run -0 conform "$suite" --no-derived --profile settled.json --impl "'$SSBROUTE' serve $options ${*/#/--reading }"
        sed -nE 's/^  (.*): (.*), not the preferred answer.*/\1=\2/p' <<<"$output"
    done >inferred
    diff <(printf '%s\n' "$@" | sort) <(printf '%s\n' "$@" | sort -u - inferred)
}

@test "readings: each answer passes and is recognized" {
    local answer
    [ "$(other_answers | wc -l)" -eq 27 ]
    for answer in $(other_answers); do
        echo "$answer"
        passes_with_readings '' "$answer"
        case $answer in
            identifier-only-route=last-resort) ;; # needs --optional
            only-route=taken) ;;                  # shows only together with another reading
            waiting-for-a-request=request-end) ;; # looks like a long time-out, which is permitted anyway
            *) grep -qx "$answer" inferred ;;
        esac
    done
}

@test "readings: seeded combinations pass, with single answers and with whole sets" {
    local seed answers
    for seed in 1 2 3; do
        mapfile -t answers < <(other_answers | python3 -c "import random, sys; print(*random.Random($seed).sample(list(sys.stdin), 26), sep='', end='')")
        # Between them, the two halves have every answer.
        passes_with_readings "--sample $seed" "${answers[@]:0:12}"
        passes_with_readings "--sample $seed" "${answers[@]:12}"
        passes_with_readings '' "${answers[@]:6:12}"
    done
}

@test "readings: alternating between two answers fails the cases that show it" {
    local server="'$SSBROUTE' serve --sample 1"
    run -1 conform --timelines --repeat 2 --filter '*/unroutable-forward/*' \
        --impl "$(alternating 2 "$server" "$server --reading unroutable-forward=error")"
    shows '^violates timelines/unroutable-forward/'
    shows 'this contradicts unroutable-forward=silent, which other answers show$'
}

@test "readings: a profile applies to timelines" {
    local other="'$SSBROUTE' serve --reading unroutable-forward=error" cases=(--timelines --filter '*/unroutable-forward/*')
    echo '{"readings": {"unroutable-forward": "error", "expiry-instant": "expired"}}' >profile.json
    run -0 conform "${cases[@]}" --impl "$other"
    shows 'permitted only under unroutable-forward=error$'
    run -0 conform "${cases[@]}" --impl "$other" --profile profile.json --report json=report.json
    shows ' cases, [0-9]+ conforms$'
    run -1 conform "${cases[@]}" --impl "'$SSBROUTE' serve" --profile profile.json
    shows 'permitted only under unroutable-forward=silent, and the profile declares'
    check_report profile profile.json
    check_report report report.json
}

@test "readings: two answers to one reading are rejected" {
    run -2 "$SSBROUTE" serve --reading both-claim=either --reading both-claim=neither </dev/null
}

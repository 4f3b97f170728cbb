#!/usr/bin/env bats
# Derived cases: which commands include them, what they catch, and upgrading from a release without them.

load conform

ids() { python3 -c 'import json, sys; print(*(json.loads(line)["id"] for line in sys.stdin), sep="\n")'; }

@test "the Python router conforms to every derived case" {
    run -0 conform --optional --filter 'derived/*' --impl "$router --answer permitted"
    shows ': ([0-9]{5}) cases, \1 conforms$'
}

@test "a router that follows all non-preferred readings passes, with single answers" {
    local readings
    readings=$(python3 -c 'import json, sys
for name, reading in json.load(sys.stdin)["$defs"]["any_readings"]["properties"].items():
    print("--reading", name + "=" + reading["enum"][1], end=" ")' <"$root/spec/schema/profile.schema.json")
    echo '{"readings": {"expired-route-existing-conversation": "kept", "absent-service-outgoing": "drop", "absent-service-incoming": "delay",
        "no-match-incoming": "drop", "dynamic-routing-order": "when-nothing-matches", "forwarding-inactive": "delay"}}' >profile.json
    run -0 conform --profile profile.json --optional --impl "'$SSBROUTE' serve --sample 1 $readings"
    shows '^passed$'
    shows_not '^contested derived/'
}

@test "a bug on one code path passes the golden cases, fails a derived case and is not blamed on another rule" {
    local name rule
    while read -r name rule; do
        run -0 conform --no-derived --impl "python3 ${here@Q}/test_implementations/one_path.py --deviate $name --pick first"
        run -1 conform --impl "python3 ${here@Q}/test_implementations/one_path.py --deviate $name --pick first" --report html=report.html
        printf '%s\n' "$output"
        [[ $output != *'Likely cause'* ]] || shows "^$rule  "
        [[ ${lines[0]} =~ from\ derived/(.*)/[a-z0-9.+-]+:$ ]]
        shows "^    Like ${BASH_REMATCH[1]}, but "
        shows '^    (That is the address|Delivery needs|Route .* is not taken: )'
        [ "${#lines[@]}" -le 44 ]
        grep -q 'derived cases are not shown' report.html
    done <<'FAULTS'
expired-transport-for-targets EXPIRY-1
local-names-by-prefix NAME-1
mirrored-any-identifier-incoming MATCH-1
FAULTS
}

@test "the value cases catch bugs with real names, addresses, times, sizes and caches" {
    python3 "$root/conformance/implementations/python/test_value_deviations.py" "$SSBROUTE"
}

@test "derived cases follow the golden cases, and can be left out" {
    "$SSBROUTE" cases --filter '*/route-kinds/outgoing-transport*' | ids >all
    [ "$(head -1 all)" = rules/route-kinds/outgoing-transport ]
    grep -q '^derived/rules/route-kinds/outgoing-transport/' all
    "$SSBROUTE" cases --no-derived | ids >golden
    diff golden <(conform --list --no-derived | grep -v ^deduplication/)
    run ! grep -q '^derived/' golden
}

@test "the T-SQL script has derived cases only on request" {
    local filter=(--filter '*/route-kinds/outgoing-*')
    run -0 "$SSBROUTE" cases --format tsql "${filter[@]}"
    shows_not 'derived/'
    run -0 "$SSBROUTE" cases --format tsql "${filter[@]}" --derived
    shows '^-- Case derived/rules/route-kinds/'
}

@test "--derived is rejected where there are no derived cases" {
    local option
    for option in --errors --exhaustive --no-derived "--cases=$examples"; do
        run -2 conform --derived "$option" --impl "$drops"
    done
}

@test "released cases keep their ids and scenarios" {
    "$golden/editions/pin_edition.py" check "$SSBROUTE"
}

@test "a missing derived case fails a list of any edition, and an update removes its line" {
    local family=rules/route-kinds/outgoing-mirrored options
    options=(--impl "${SSBROUTE@Q} serve" --filter "$family")
    printf 'complete decisions edition 6\nviolates %s\n' "derived/$family/reversed+incoming" >known.txt
    run -1 conform "${options[@]}" --known known.txt
    shows 'known.txt:2: remove .* there is no such case'
    run -0 conform "${options[@]}" --update-known known.txt
    run ! grep -q derived/ known.txt
}

@test "a list of known failures from edition 1 still passes, and an update keeps it short" {
    local nothing
    nothing=$(always '{"unsupported": "everything"}')
    { echo 'complete decisions' && grep -vE '^(#|timelines/|errors/)' "$golden/editions/edition-1.txt" | sed 's/^/unsupported /'; } >known.txt
    run -0 conform --impl "$nothing" --known known.txt
    shows '^[0-9]+ unsupported cases are newer than the list of known failures'
    run -0 conform --impl "$nothing" --update-known known.txt
    [[ $(head -1 known.txt) == 'complete decisions edition '[1-9]* ]]
    run ! grep -q derived/ known.txt
    sed -i '/route-kinds\/outgoing-transport$/d' known.txt
    run -1 conform --impl "$nothing" --known known.txt
    [ "$(grep -c 'known.txt: add' <<<"$output")" -eq 1 ]
}

@test "a list of known failures from edition 2 need not list the value cases" {
    local only listed=examples/1-default-configuration/outgoing-service-absent
    only=(--impl "$(always '{"unsupported": "everything"}')" --known known.txt --filter 'derived/*service-emoji.*')
    printf '%s\n' 'complete decisions edition 2' "unsupported $listed" >known.txt
    run -0 conform "${only[@]}" --filter "$listed"
    shows '^[0-9]+ unsupported cases are newer than the list of known failures'
    # The list names none of these cases, so this run tests nothing.
    run -1 conform "${only[@]}"
    sed -i 's/edition 2/edition 3/' known.txt
    run -1 conform "${only[@]}" --filter "$listed"
}

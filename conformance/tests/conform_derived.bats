#!/usr/bin/env bats
# Derived cases: which commands include them, what they catch, and upgrading from a release without them.

load conform

ids() { python3 -c 'import json, sys; print(*(json.loads(line)["id"] for line in sys.stdin), sep="\n")'; }

@test "the Python router conforms to every derived case" {
    run -0 conform --strict --filter 'derived/*' --impl "$router --answer permitted"
    shows ': ([0-9]{4}) cases, \1 conforms$'
}

@test "a router that follows all non-preferred readings passes, with single answers" {
    local readings
    readings=$(python3 -c 'import json, sys
for name, reading in json.load(sys.stdin)["$defs"]["any_readings"]["properties"].items():
    print("--reading", name + "=" + reading["enum"][1], end=" ")' <"$root/spec/schema/profile.schema.json")
    run -0 conform --strict --impl "'$SSBROUTE' serve --sample 1 $readings"
    shows '^passed$'
    shows_not '^contested derived/'
}

@test "a bug on one code path passes the golden cases, fails a derived case and is blamed on its rule" {
    local name rule what
    while read -r name rule what; do
        run -0 conform --no-derived --impl "python3 $here/test_implementations/one_path.py --deviate $name --pick first"
        run -1 conform --impl "python3 $here/test_implementations/one_path.py --deviate $name --pick first" --report html=report.html
        printf '%s\n' "$output"
        [[ ${lines[1]} == "$rule  It answers as if $what:"* ]]
        # The id and the next line name the original case and the transformations.
        [[ ${lines[2]} =~ ^\ +derived/(.*)/[a-z0-9+-]+$ ]]
        [[ ${lines[3]} == "    Like ${BASH_REMATCH[1]}, but "* ]]
        [ "${#lines[@]}" -le 60 ]
        grep -q 'derived cases are not shown' report.html
    done <<'FAULTS'
expired-transport-for-targets EXPIRY-1 TRANSPORT routes never expired
local-names-by-prefix NAME-1 LOCAL routes matched similar service names
mirrored-any-identifier-incoming MATCH-1 mirrored routes matched any identifier
FAULTS
}

@test "derived cases follow the golden cases, and can be left out" {
    "$SSBROUTE" cases --filter '*/route-kinds/outgoing-transport*' | ids >all
    [ "$(head -1 all)" = rules/route-kinds/outgoing-transport ]
    grep -q '^derived/rules/route-kinds/outgoing-transport/' all
    "$SSBROUTE" cases --no-derived | ids >golden
    diff golden <(conform --list --no-derived)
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
    for option in --timelines --errors --exhaustive --no-derived "--cases=$examples"; do
        run -2 conform --derived "$option" --impl "$drops"
    done
    run -2 "$SSBROUTE" cases --derived --timelines
}

@test "the cases of edition 1 keep their ids and scenarios" {
    { conform --list --no-derived && conform --list --timelines && conform --list --errors; } >all
    diff /dev/null <(grep -v '^#' "$golden/edition-1.txt" | grep -vxFf all)
    run -0 python3 -c 'import hashlib, json, sys
released = open(sys.argv[1]).read().splitlines()
cases = [[case["id"], case["scenario"]] for case in map(json.loads, sys.stdin) if case["id"] in released]
print(hashlib.sha256(json.dumps(cases).encode()).hexdigest()[:16])' "$golden/edition-1.txt" < <("$SSBROUTE" cases --no-derived)
    [ "$output" = faf5e5eb82cc8155 ]
}

@test "a list of known failures from edition 1 still passes, and an update keeps it short" {
    local nothing
    nothing=$(always '{"unsupported": "everything"}')
    { echo 'complete decisions' && grep -vE '^(#|timelines/|errors/)' "$golden/edition-1.txt" | sed 's/^/unsupported /'; } >known.txt
    run -0 conform --impl "$nothing" --known known.txt --strict
    shows '^[0-9]+ unsupported cases are newer than the list of known failures'
    run -0 conform --impl "$nothing" --update-known known.txt
    [ "$(head -1 known.txt)" = 'complete decisions edition 2' ]
    run ! grep -q derived/ known.txt
    sed -i '/route-kinds\/outgoing-transport$/d' known.txt
    run -1 conform --impl "$nothing" --known known.txt
    [ "$(grep -c 'known.txt: add' <<<"$output")" -eq 1 ]
}

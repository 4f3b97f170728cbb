#!/usr/bin/env bats
# Compares the suite archive's harness.py with conform on the same replies.

load conform

harness() { python3 "$root/packaging/suite/harness.py" "$@"; }

# same_counts IMPLEMENTATION: both judges pass it on cases.jsonl, and find the same number of contested cases.
same_counts() {
    run -0 harness cases.jsonl sh -c "$1"
    [[ $output =~ \ ([0-9]+\ conforms,\ [0-9]+\ contested)$ ]]
    local counts=${BASH_REMATCH[1]}
    run -0 conform --cases cases.jsonl --impl "$1"
    shows " $counts"
}

@test "both judges give the same verdict to each valid and invalid reply" {
    "$SSBROUTE" cases --no-derived --filter readings/pending-route-request/incoming-request-pending-forwarding-off >case.jsonl
    python3 "$here/compare_judges.py" "$SSBROUTE" case.jsonl
}

@test "a router that follows other readings passes both judges" {
    "$SSBROUTE" cases --no-derived >cases.jsonl
    same_counts "$router --answer permitted --reading route-identifier=not-carried"
    same_counts "$router --reading route-identifier=not-carried"
    same_counts "$router --answer permitted --reading identified-database-without-service=deliver --reading only-route=taken"
}

@test "the harness requires each answer of the default profile, unless a profile declares the other" {
    "$SSBROUTE" cases --no-derived >cases.jsonl
    python3 - "$root" >other-answers <<'PYTHON'
import json, runpy, sys
default = json.load(open(f"{sys.argv[1]}/spec/profiles/default.json"))["readings"]
assert runpy.run_path(f"{sys.argv[1]}/packaging/suite/harness.py")["DEFAULT_PROFILE"] == default
answers = json.load(open(f"{sys.argv[1]}/spec/schema/profile.schema.json"))["$defs"]["any_readings"]["properties"]
for reading in default:
    print(reading, answers[reading]["enum"][1])
PYTHON
    local reading answer form
    while read -r reading answer; do
        echo "{\"readings\": {\"$reading\": \"$answer\"}}" >profile.json
        for form in '' '--answer permitted'; do
            run -1 harness cases.jsonl sh -c "$router $form --reading $reading=$answer"
            grep -qF -- "pass --profile a file with $(<profile.json)" <<<"$output"
            run -0 harness --profile profile.json cases.jsonl sh -c "$router $form --reading $reading=$answer"
        done
    done <other-answers
}

@test "the harness accepts the other answer to each open reading" {
    "$SSBROUTE" cases --no-derived >cases.jsonl
    python3 - "$root" cases.jsonl >other-answers <<'PYTHON'
import json, sys
default = json.load(open(f"{sys.argv[1]}/spec/profiles/default.json"))["readings"]
contested = [one["readings"] for line in open(sys.argv[2], encoding="utf-8") for one in json.loads(line)["contested"]]
print(*sorted({f"{reading}={answer}" for one in contested for reading, answer in one.items() if reading not in default}), sep="\n")
PYTHON
    grep -qx pending-request-for=any-service other-answers
    local answer
    while read -r answer; do
        run -0 harness --optional cases.jsonl "$SSBROUTE" serve --reading "$answer"
    done <other-answers
}

@test "an unsupported case fails the harness, unless it is optional or the run is not strict" {
    "$SSBROUTE" cases --no-derived --filter 'readings/identifier-only-route/*' | grep -m1 '"optional"' >optional.jsonl
    "$SSBROUTE" cases --no-derived --filter 'examples/2-*' | head -n 2 >required.jsonl
    head -n 1 required.jsonl | cat optional.jsonl - >mixed.jsonl
    local declines declines_first
    declines=$(always '{"unsupported": "not yet"}')
    declines_first=$(alternating 2 "$router" "$declines")
    run -1 harness required.jsonl sh -c "$declines_first"
    shows 'got .*not yet'
    shows '1 conforms, 1 unsupported'
    run -0 harness --no-strict required.jsonl sh -c "$declines_first"
    run -1 harness --no-strict required.jsonl sh -c "$declines"
    run -0 harness mixed.jsonl sh -c "$declines_first"
    run -1 harness --optional mixed.jsonl sh -c "$declines_first"
}

@test "a set that mixes two readings fails both judges" {
    "$SSBROUTE" cases --no-derived --filter readings/route-identifier/outgoing-stale-identifier >cases.jsonl
    local mixed
    mixed=$(always '{"permitted": [{"outcome": "drop"}, {"outcome": "deliver", "database": "Staging"}]}')
    run -1 harness cases.jsonl sh -c "$mixed"
    shows '1 fails'
    run -1 conform --cases cases.jsonl --impl "$mixed"
    shows '1 violates'
}

@test "both judges accept a byte order mark and CRLF" {
    "$SSBROUTE" cases --no-derived --filter 'readings/*' >cases.jsonl
    same_counts "printf '\\357\\273\\277'; $router --reading route-identifier=not-carried | sed -u 's/\$/\\r/'"
}

@test "a crash on an optional case fails neither judge" {
    "$SSBROUTE" cases --no-derived --filter 'readings/identifier-only-route/*' | grep -m1 '"optional"' |
        sed 's/"to_service_name":"/&Crash/' >cases.jsonl
    "$SSBROUTE" cases --no-derived --filter 'examples/1-*' >>cases.jsonl
    local crashing="sed -u /Crash/Q | $router"
    run -0 harness cases.jsonl sh -c "$crashing"
    shows ' conforms, 1 differs'
    run -0 conform --cases cases.jsonl --impl "$crashing"
    shows ' conforms, 1 differs'
    run -1 harness --optional cases.jsonl sh -c "$crashing"
    shows 'closed its output'
}

@test "the harness names a problem with its file or adapter" {
    "$SSBROUTE" cases --no-derived --filter 'examples/1-*' >cases.jsonl
    run -1 harness missing.jsonl cat
    shows '^harness.py: .*missing.jsonl'
    echo '[]' >profile.json
    run -2 harness --profile profile.json cases.jsonl cat
    shows 'profile.json has no object named readings'
    run -1 harness cases.jsonl ./missing-adapter
    shows '^harness.py: .*missing-adapter'
    run -1 harness cases.jsonl cat
    shows 'invalid reply to the handshake'
    run -1 harness cases.jsonl sh -c "$(always '{"Outcome": {"Outcome": "Drop"}}')"
    shows 'invalid reply: unexpected member Outcome'
}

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
    "$SSBROUTE" cases --no-derived --filter 'readings/absent-service-incoming/*' | grep -m1 '"permitted":\[{"outcome":"drop"}\]' >case.jsonl
    python3 "$here/compare_judges.py" "$SSBROUTE" case.jsonl
}

@test "a router that follows other readings passes both judges" {
    "$SSBROUTE" cases --no-derived >cases.jsonl
    same_counts "$router --answer permitted --reading route-identifier=not-carried"
    same_counts "$router --reading route-identifier=not-carried"
    same_counts "$router --answer permitted --reading identified-database-without-service=deliver --reading absent-service-outgoing=drop"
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
    same_counts "printf '\\357\\273\\277'; $router --reading forwarding-inactive=delay | sed -u 's/\$/\\r/'"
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
    run -1 harness cases.jsonl ./missing-adapter
    shows '^harness.py: .*missing-adapter'
    run -1 harness cases.jsonl cat
    shows 'invalid reply to the handshake'
    run -1 harness cases.jsonl sh -c "$(always '{"Outcome": {"Outcome": "Drop"}}')"
    shows 'invalid reply: unexpected member Outcome'
}

#!/usr/bin/env bats
# Builds the C# router, with warnings as errors, and runs it under both judges.

bats_require_minimum_version 1.5.0

setup_file() {
    export root=$BATS_TEST_DIRNAME/../..
    export PATH=$root/build-dotnet/lib/dotnet:$PATH
    # The SDK must not use the network, change the user's home folder or need ICU.
    export DOTNET_CLI_TELEMETRY_OPTOUT=true DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE=true DOTNET_NOLOGO=true
    export DOTNET_CLI_HOME=$BATS_FILE_TMPDIR DOTNET_GENERATE_ASPNET_CERTIFICATE=false DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=true
    # A time without an offset is UTC in every time zone.
    export TZ=Asia/Tokyo
    has_sdk || return 0
    cp -r "$root/conformance/implementations/csharp" "$BATS_FILE_TMPDIR"
    cd "$BATS_FILE_TMPDIR/csharp" || return
    dotnet build --output bin --disable-build-servers
}

has_sdk() { dotnet --list-sdks 2>/dev/null | grep -q '^10\.'; }

setup() {
    has_sdk || skip 'the .NET 10 SDK is not installed; ./dev test --all installs it from conda-forge'
    cd "$BATS_FILE_TMPDIR/csharp" || return
}

# passes_both FILE EXTRA [OPTION...]: both judges pass the router, and conform counts EXTRA more conforming cases.
passes_both() {
    run -0 python3 "$root/packaging/suite/harness.py" "$1" dotnet bin/Router.dll
    [[ $output =~ ^([0-9]+)\ cases:\ ([0-9]+)\ conforms(,\ [0-9]+\ (contested|differs))*$ ]]
    local counts="$((BASH_REMATCH[1] + $2)) cases, $((BASH_REMATCH[2] + $2)) conforms"
    run -0 "$SSBROUTE" conform --impl 'dotnet bin/Router.dll' "${@:3}"
    [[ $output == *"$counts"* ]]
    [[ $output != *'not the preferred answer'* ]]
}

@test "the router passes every required decision, and the deduplication cases" {
    "$SSBROUTE" cases >decisions.jsonl
    passes_both decisions.jsonl 11
}

@test "the router rejects invalid scenarios" {
    python3 -c 'import json, sys; print(*map(json.dumps, json.load(sys.stdin)["cases"]), sep="\n")' \
        <"$root/conformance/runner/error_cases.json" >invalid.jsonl
    passes_both invalid.jsonl 0 --errors
}

@test "the router passes random scenarios" {
    run -0 "$SSBROUTE" fuzz --seed 1 --cases 2000 --impl 'dotnet bin/Router.dll'
}

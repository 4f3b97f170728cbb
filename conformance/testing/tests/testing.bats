#!/usr/bin/env bats
# The testing library, as its users see it.
bats_require_minimum_version 1.5.0

setup() {
    cd "$BATS_TEST_TMPDIR" || return
    root=$BATS_TEST_DIRNAME/../../..
    unset GTEST_BRIEF
    export RC_PARAMS='seed=1 max_success=1000'
}

sample() { "$SAMPLE_TESTS" --gtest_filter="$1"; }

# same_verdicts OPTIONS_OF_THE_ROUTER [--optional]: leaves the verdicts in the file `library`.
same_verdicts() {
    local router="python3 $root/conformance/tests/test_implementations/emulator.py $1"
    "$PRINT_VERDICTS" "$router" "${@:2}" >library
    run -1 "$SSBROUTE" conform --impl "$router" --profile "$root/spec/profiles/preferred.json" --report json=report.json "${@:2}"
    python3 - "${@:2}" <<'PYTHON'
import json, sys
cases = [case for case in json.load(open("report.json", encoding="utf-8"))["cases"] if sys.argv[1:] or not case.get("optional")]
verdicts = dict(line.split() for line in open("library"))
differences = verdicts.items() ^ {(case["id"], case["verdict"]) for case in cases}
assert not differences, sorted(differences)[:20]
following = dict(zip(verdicts, list(verdicts)[1:]))
starts = [name.removesuffix("initial") for name in verdicts if name.endswith(".initial")]
assert starts and all(following[name + "initial"] == name + "changed" and following[name + "changed"] == name + "restored" for name in starts)
PYTHON
}

@test "wrong, contested and tolerated replies get the verdicts of conform, and sequences stay in order" {
    local faults='--deviate rejects-mirror --deviate drops-loop --deviate expiry-ignored --reading no-match-incoming=drop'
    same_verdicts "$faults"
    [ "$(cut -d ' ' -f 2 library | sort -u | xargs)" = 'conforms differs violates' ]
    same_verdicts "$faults --deviate names-without-case" --optional
    [ "$(cut -d ' ' -f 2 library | sort -u | xargs)" = 'conforms error violates' ]
}

@test "a correct router passes one test for each golden decision" {
    "$SSBROUTE" cases --no-derived >cases.jsonl
    run -0 sample 'Correct.*:WithOptional.*:Declared.*:Core.*'
    [ "$(grep -c 'OK ] Correct' <<<"$output")" -eq "$(grep -vc '"optional":' cases.jsonl)" ]
    [ "$(grep -c 'OK ] WithOptional' <<<"$output")" -eq "$(wc -l <cases.jsonl)" ]
}

@test "a failure shows the case, the outcomes, the reading, the steps and a scenario for decide" {
    run -1 sample 'Undeclared.*/examples_1_*'
    [[ $output == *'examples/1-'*'expected delay, got drop'*'absent-service-outgoing=drop'*'Expected steps'*CHOOSE-5* ]]
    [[ $output != *examples_2* ]]
    grep -m 1 '^{' <<<"$output" | "$SSBROUTE" decide --json - | grep -F '"permitted":[{"outcome":"delay"}]'
}

@test "the matcher explains a mismatch" {
    run -1 sample 'Mismatch.*'
    [[ $output == *'expected forward to TCP://own:4022, got deliver'*'Expected steps'*FORWARD-2*'"to_service_name":"S"'* ]]
    [[ $output != *'-byte object'* ]]
}

@test "an exception fails only its own test" {
    run -1 sample 'Throwing.*/examples_*'
    [[ $output == *'out of parts'*'OK ] Throwing'* ]]
}

@test "declined cases are skipped, not passed" {
    run -0 sample 'Declining.*'
    [[ $output == *'PASSED  ] 0 tests'*SKIPPED* ]]
}

@test "ignoring lifetimes gives a counterexample of at most two routes" {
    local seed
    for seed in {1..40}; do
        RC_PARAMS="seed=$seed max_success=1000" run -1 sample 'Lifetimes.*'
        [[ $output == *'"lifetime":'* ]]
        [ "$(grep -o '"address":' <<<"$output" | wc -l)" -le 2 ]
    done
}

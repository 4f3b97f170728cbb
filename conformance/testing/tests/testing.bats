#!/usr/bin/env bats
# The testing library, as its users see it.
bats_require_minimum_version 1.5.0

setup() {
    cd "$BATS_TEST_TMPDIR" || return
    root=$BATS_TEST_DIRNAME/../../..
    unset GTEST_BRIEF
    export RC_PARAMS="seed=1 ${RC_PARAMS:-} max_success=1000"
}

sample() { "$SAMPLE_TESTS" --gtest_filter="$1"; }

# same_verdicts OPTIONS_OF_THE_ROUTER [--optional]: leaves the verdicts in the file `library`.
same_verdicts() {
    local router="python3 ${root@Q}/conformance/tests/test_implementations/emulator.py $1"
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

@test "a correct router passes one test for each golden decision and each of the 11 deduplication cases" {
    "$SSBROUTE" cases --no-derived >cases.jsonl
    run -0 sample 'Correct.*:WithOptional.*:Declared.*:Core.*'
    [ "$(grep -c 'OK ] Correct' <<<"$output")" -eq $(($(grep -vc '"optional":' cases.jsonl) + 11)) ]
    [ "$(grep -c 'OK ] WithOptional' <<<"$output")" -eq $(($(wc -l <cases.jsonl) + 11)) ]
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

@test "a suite that is not strict skips declined cases, and fails if it tested nothing" {
    run -0 sample 'LenientPartial.*/examples_2_*'
    [[ $output == *'OK ] LenientPartial'*SKIPPED* ]]
    run -1 sample 'LenientPartial.*/examples_2_*:LenientDeclining.*/examples_2_*'
    [[ $output == *'Nothing was tested'* && $output != *'OK ] LenientDeclining'* ]]
}

@test "ignoring lifetimes gives a counterexample of at most two routes" {
    local seed
    for seed in {1..40}; do
        RC_PARAMS="seed=$seed max_success=1000" run -1 sample 'Lifetimes.*'
        [[ $output == *'"lifetime":'* ]]
        [ "$(grep -o '"address":' <<<"$output" | wc -l)" -le 2 ]
    done
}

absent=examples/1-default-configuration/outgoing-service-absent
mirrored=examples/3-network-route-to-a-mirrored-database/outgoing-order-parts

# one_test SUITE CASE: runs the test of one golden decision, and writes report.xml.
one_test() { "$SAMPLE_TESTS" --gtest_filter="$1.Decision/${2//[\/-]/_}" --gtest_output=xml:report.xml; }
list() { printf '%s\n' 'complete decisions edition 8' "$@" >known.txt; }
property() { sed -n "s/.*property name=\"$1\" value=\"\([0-9]*\)\".*/\1/p" report.xml; }

@test "a declined case fails by default" {
    run -1 one_test Declining $absent
    [[ $output == *"$absent: expected delay, got unsupported"*'Expected steps'* ]]
    [ "$(property declined_cases)" -gt 0 ]
}

@test "a list prints the lines that conform records, and fails when they are no longer needed" {
    list
    run -1 one_test ListedDropping $absent
    [[ $output == *'expected delay, got drop'* ]]
    # The command of docs/library.md.
    sed -n 's/.*: add `\(.*\)`, or fix.*/\1/p' <<<"$output" >>known.txt
    "$SSBROUTE" conform --filter $absent --filter "derived/$absent/*" --profile "$root/spec/profiles/preferred.json" \
        --impl "${SSBROUTE@Q} serve --sample 1 --reading absent-service-outgoing=drop" --update-known recorded.txt
    diff <(sed 1d known.txt) <(sed 1d recorded.txt)
    run -0 one_test ListedDropping $absent
    [[ $output == *"Known failure: violates $absent"*SKIPPED* ]]
    [ "$(property known_failures)" -gt 0 ]
    run -1 one_test ListedCorrect $absent
    [[ $output == *"known.txt:2: remove \`violates $absent\`: the verdict is conforms now"* ]]
}

@test "a complete list must name the declined cases and the tolerated replies" {
    list
    run -1 one_test ListedDeclining $absent
    [[ $output == *"add \`unsupported $absent\`"* ]]
    run -1 one_test ListedRejecting $mirrored
    [[ $output == *"add \`differs $mirrored\`"* ]]
    list 'unsupported examples/1-*' "differs $mirrored" 'complete timelines' 'violates timelines/a/b'
    run -0 one_test ListedDeclining $absent
    run -0 one_test ListedRejecting $mirrored
    [ "$(property tolerated_replies)" -gt 0 ]
}

@test "a list that is missing, is malformed or names an unknown case fails" {
    run -1 one_test ListedCorrect $absent
    [[ $output == *'Cannot use the list of known failures: known.txt'* ]]
    list "conforms $absent"
    run -1 one_test ListedCorrect $absent
    [[ $output == *'known.txt:2: expected VERDICT CASE'* ]]
    list "violates derived/$mirrored/mistyped"
    run -1 one_test ListedCorrect $absent
    [[ $output == *'known.txt:2: remove'*'there is no such case'* ]]
}

@test "a listed case is repeated until it fails" {
    list "violates $absent"
    run -0 one_test ListedIntermittent $absent
    [[ $output == *"Known failure: violates $absent"* ]]
}

@test "SSBROUTE_TRACE names the case on which a router crashed" {
    SSBROUTE_TRACE=1 run -3 --separate-stderr one_test Crashing $absent
    [[ $(tail -n 1 <<<"$stderr") == "derived/$absent/"* ]]
}

@test "a random test passes declared readings, tolerated replies and a partial router, and counts them" {
    RC_PARAMS+=' max_success=300'
    run -0 sample 'RandomDeclared.*'
    run -0 "$SAMPLE_TESTS" --gtest_filter='RandomRejecting.*' --gtest_output=xml:report.xml
    [ "$(property tolerated_replies)" -gt 0 ]
    run -0 "$SAMPLE_TESTS" --gtest_filter='RandomPartial.*' --gtest_output=xml:report.xml
    [ "$(property declined_cases)" -gt 0 ]
    run -1 sample 'RandomOptional.*'
    [[ $output == *'no identifier'* ]]
}

@test "a random test fails a router that declines nearly everything, and by default one that declines anything" {
    RC_PARAMS="$RC_PARAMS max_success=200" run -1 sample 'RandomDeclining.*'
    [[ $output == *'of 200 random scenarios, the router declined 196'* ]]
    run -1 sample 'RandomStrict.*'
    [[ $output == *'got unsupported'* ]]
}

@test "a random failure shows both outcomes, the steps and the shrunk scenario" {
    RC_PARAMS="$RC_PARAMS seed=1" run -1 sample 'RandomLifetimes.*'
    [[ $output == *'seed=1'*'expected '*', got '*'Expected steps'*EXPIRY-1*'"lifetime":'* ]]
    [ "$(grep -o '"address":' <<<"$output" | wc -l)" -le 2 ]
    run -1 sample 'RandomIntermittent.*'
    [[ $output == *'got deliver'*'no such database'*'Expected steps'* ]]
}

@test "a tolerated exception gets a note" {
    run -0 one_test Rejecting $mirrored
    [[ $output == *"note: the router threw an exception on $mirrored"*'no identifier'* ]]
    run -0 one_test Rejecting $absent
    [[ $output != *note:* ]]
}

@test "replaying one random failure skips the other random tests" {
    run -1 sample 'RandomLifetimes.*'
    RC_PARAMS=$(grep -o 'reproduce=[^"]*' <<<"$output") run -1 sample 'RandomLifetimes.*:RandomDeclared.*'
    [[ $output == *'SKIPPED ] RandomDeclared'*EXPIRY-1*' 1 FAILED TEST'* ]]
}

@test "the suite fails a raised share, unless the list names it" {
    local shape=deduplication/service-name
    run -1 one_test Copies $shape
    [[ $output == *"$shape: copies of a route raise its share"*'"routes":'* ]]
    list
    run -1 one_test ListedCopies $shape
    [[ $output == *"add \`violates $shape\`"* ]]
    list "violates $shape"
    run -0 one_test ListedCopies $shape
    run -1 one_test ListedCorrect $shape
    [[ $output == *"remove \`violates $shape\`"* ]]
    run -0 one_test ListedCorrect $absent
}

@test "the deduplication test fails a raised share, and a router that it could not measure" {
    list 'unsupported deduplication/incoming'
    run -0 sample 'SharesCorrect.*:SharesPartial.*:SharesListed.*'
    [[ $output == *'PASSED  ] 3 tests'* && $output != *two-identifiers* ]]
    run -1 sample 'SharesRaised.*'
    [[ $output == *'copies of a route raise its share'*'Failed cases in this test: 11 of 11'* ]]
    [[ $output == *'note: in the shape two-identifiers, '*MATCH-3* ]]
    run -1 sample 'SharesStrict.*'
    [[ $output == *'deduplication/incoming: '*'got unsupported'* ]]
    run -1 sample 'SharesDeclining.*'
    [[ $output == *'Nothing was tested'* ]]
}
